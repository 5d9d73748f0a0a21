# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the engine of app.html: the whole command as WebAssembly, and the worker that runs it."""
import base64
import gzip
import pathlib
import sys

import libraries
from bundler import bundle
from toolchain import Toolchain, run, system_sources

FOLDER = "page/app/engine"
LIBRARIES = [libraries.sodium, libraries.utf8proc, libraries.zstd, libraries.jansson,
             libraries.xxhash, libraries.isal, libraries.libxml2, libraries.zlib, libraries.libmd]
FLAGS = ["-Os", "-mbulk-memory", "-include", f"{FOLDER}/include/page_libc.h"]
OURS = ["-std=gnu2x", "-D_GNU_SOURCE", "-Wall", "-Wextra", "-Werror", "-fno-strict-overflow",
        "-fno-delete-null-pointer-checks", "-ftrivial-auto-var-init=zero"]
INCLUDES = [f"-I{FOLDER}/include", "-Ipage/common/include", "-Iinclude"]
# Debian 12's clang needs this flag, and Debian 13's refuses it.
CLANG_14 = ["-enable-trivial-auto-var-init-zero-knowing-it-will-be-removed-from-clang"]
SIMD = ["-O3", "-msimd128"]
LINK_FLAGS = ["-lstandalonewasm-memgrow", "-lc", "-ldlmalloc", "-lcompiler_rt", "--no-entry",
              "--error-limit=0", "--stack-first", "-z", f"stack-size={2 << 20}",
              f"--max-memory={2 << 30}", "--export=__wasm_call_ctors", "--export=malloc",
              "--export=stackSave", "--export=stackRestore"]
TESTS = ["tests/page/engine_cases.c", "tests/page/simd_loops.c"]
# Calls of these library functions go to the engine's __wrap_NAME().
WRAPPED = ["crypto_stream_chacha20_ietf_xor_ic", "crypto_pwhash_scryptsalsa208sha256_ll"]
# All that the module may import; worker.ts has each of them.
IMPORTS = {"page.call", "page.crash", "page.now", "page.random", "page.slept", "page.spawn",
           "page.wake", "page.zone_offset"}
LIST_IMPORTS = """const bytes = require("fs").readFileSync(process.argv[1]);
for (const one of WebAssembly.Module.imports(new WebAssembly.Module(bytes)))
    console.log(one.module + "." + one.name);"""


class Engine:
    """Names its objects when it is made, and links them after Toolchain.compile()."""

    def __init__(self, tools: Toolchain) -> None:
        self.tools = tools
        used = [library(tools, "app", FLAGS) for library in LIBRARIES]
        flags = [*FLAGS, *OURS, *(CLANG_14 if tools.suffix == "-14" else []), *INCLUDES,
                 *(f"-I{layer}" for layer in tools.find("src/*")), "-Isrc",
                 *(flag for library in used for flag in library.includes)]
        modules, own = system_sources("app")
        self.library = [*tools.objects("app", modules, flags),
                        *(made for library in used for made in library.objects)]
        self.own = [made for file in own
                    for made in tools.objects("app", [file], flags + SIMD * ("/simd_" in file))]
        self.tests = tools.objects("app", TESTS, flags)

    def embed_pages(self, pages: pathlib.Path) -> None:
        """Compiles in the pages that the command fills in and saves: voice.html and tell.html."""
        source = ""
        for name, file, place in (("signers", "voice.html", b"@VOICE.txt@"),
                                  ("witness", "tell.html", b"@age1...@")):
            pieces = (pages / file).read_bytes().split(place)
            for part, piece in zip(("head", "tail"), pieces, strict=True):
                literal = "".join(f"\\{byte:03o}" for byte in piece)
                source += f'const char sl_{name}_page_{part}[] = "{literal}";\n'
        self.own += self.tools.objects("app", [self.tools.generate("pages.c", source)], [])
        self.tools.compile()

    def link(self, name: str, objects: list[str], quick: bool) -> bytes:
        """Any undefined symbol fails the build, and so does any import that the worker lacks.
        A quick module keeps its function names, and runs only where the browser has JSPI."""
        tools, linked, rewritten = self.tools, f"{name}.wasm", f"{name}_asyncify.wasm"
        inputs = [*objects, tools.archive("app.a", self.library)]

        def check_imports() -> None:
            unknown = set(run("node", "-e", LIST_IMPORTS, linked, cwd=tools.work).split()) - IMPORTS
            if unknown:
                sys.exit(f"make.py: the worker does not provide {', '.join(sorted(unknown))}")

        module = tools.cached(
            [f"wasm-ld{tools.suffix}", "-o", linked, *inputs,
             f"-L{tools.sysroot}/lib/wasm32-emscripten", *LINK_FLAGS,
             *(f"--wrap={function}" for function in WRAPPED), *([] if quick else ["--strip-all"])],
            inputs, linked, check_imports)
        return module if quick else tools.cached(
            ["wasm-opt", linked, "--enable-simd", "--enable-bulk-memory",
             "--enable-mutable-globals", "--asyncify", "--pass-arg=asyncify-imports@page.call",
             "-O1", "-o", rewritten], [linked], rewritten)

    def module(self, quick: bool) -> bytes:
        """The command."""
        return self.link("app", self.own, quick)

    def test_module(self) -> bytes:
        """The engine with the main() of tests/page/engine_cases.c."""
        return self.link("engine_cases", self.tests + self.own, False)


def converter_element(library: pathlib.Path) -> str:
    """The worker that makes proxies, after mediabunny as its authors publish it."""
    script = ((library / "dist/bundles/mediabunny.cjs").read_text("utf-8") + ";\n" +
              bundle("app/converter/worker.ts"))
    packed = base64.b64encode(gzip.compress(script.encode(), 9, mtime=0)).decode()
    return f'<script type="application/gzip" id="converter-worker">{packed}</script>'


def elements(module: bytes) -> str:
    """The engine as HTML: two elements that the browser does not run, and runner.ts reads."""
    worker = bundle("app/engine/worker.ts")
    packed = base64.b64encode(gzip.compress(module, 6, mtime=0)).decode()
    return (f'<script type="text/plain" id="engine-worker">{worker}</script>\n'
            f'<script type="application/gzip" id="engine-module">{packed}</script>')
