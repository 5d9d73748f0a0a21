#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make the pages: each one file for a browser, out of this project's own C rooms and a script.

usage: make.py SOURCES OUT-FOLDER [PO-FOLDER] [--only PAGE]... [--quick]

SOURCES holds the libraries' sources, as page/build fetches them; nothing is fetched here. What is
between two @ in a page's HTML is filled in; @VOICE.txt@ stays for `safelight signers`, @age1...@
for `safelight testimony page`, and @LETTER.txt@ for `safelight letter make`.

--quick builds app.html in seconds, for development: it then needs a recent Chromium.
"""
import argparse
import base64
import functools
import gettext
import gzip
import hashlib
import html
import json
import pathlib
import re
import sys
from typing import NamedTuple

sys.dont_write_bytecode = True
import engine  # noqa: E402
import job_table  # noqa: E402
import libraries  # noqa: E402
import sheet  # noqa: E402
from bundler import bundle, modules_of  # noqa: E402
from toolchain import TOP, Toolchain, run  # noqa: E402


class Page(NamedTuple):
    """One file: its C and its HTML are those of its folder."""
    folder: str
    first: str  # a function of its C that always tells something: start.js
    script: str  # its entry module; a module of common/ brings the C of its name along
    style: str
    says: list[str]  # the C, besides its own, whose sentences people read there


APP, TRUSTEE, VERIFIER, WITNESS = "app.html", "safelight.html", "voice.html", "tell.html"
SMALL_STYLE = "style/small_pages.css"
PAGES = {
    VERIFIER: Page("voice", "page_verify_letter", "voice/voice.ts", SMALL_STYLE,
                   ["src/common/base/*.c", "src/common/text/*.c", "src/trust/signing/*.c"]),
    TRUSTEE: Page("trustee", "page_suggest_passphrase", "trustee/main.ts", SMALL_STYLE, []),
    WITNESS: Page("tell", "page_encrypt_begin", "tell/tell.ts", SMALL_STYLE, []),
    "letter.html": Page("letter", "page_read_letter", "letter/letter.ts", SMALL_STYLE, []),
    APP: Page("app", "", "app/main.ts", "style/safelight.css", []),
}
COMMON = ["common/crypto.c", "common/page.c", "common/sha256.c"]  # in every page
# What any page may need; the linker takes what it does need.
MODULES = [
    "base/amount.c", "base/base64.c", "base/bytes.c", "base/confusables.c", "base/err.c",
    "base/fields.c", "base/hex.c", "base/meaning.c", "base/message.c",
    "base/system_files.c", "base/utf8.c",
    "lockers/quorum.c", "crypto/age_header.c", "crypto/age_in_memory.c", "crypto/age_keys.c",
    "crypto/age_parse.c", "crypto/age_payload.c", "crypto/age_reader.c", "crypto/age_scrypt.c",
    "crypto/age_writer.c", "crypto/age_x25519.c", "crypto/armor.c", "crypto/bech32.c",
    "crypto/group.c", "crypto/recovery_phrase.c", "crypto/scrypt_cache.c",
    "crypto/secret.c", "crypto/sign.c",
    "crypto/ssh_sign.c", "crypto/verification_code.c", "crypto/word_list.c", "format/bodies.c",
    "format/contact.c", "format/control_bodies.c", "format/entry.c", "format/field_writer.c",
    "format/invitation.c", "format/object_name.c", "format/session.c", "format/setup.c",
    "format/plaintext_kind.c", "format/signing_bodies.c", "format/tar.c", "format/tar_reader.c",
    "format/testimony.c", "home/identity.c",
    "home/passphrase_encryption.c", "home/vault.c",
    "members/identity.c", "members/invitation_check.c", "members/signers_state.c",
    "members/trusted_entries.c", "members/trustee_signing_key.c", "publish/joint_letter_trustee.c",
    "publish/letter_files.c", "quorum/answer.c", "quorum/armor.c", "quorum/combine.c",
    "quorum/dleq.c", "quorum/encoding.c", "quorum/later_locker.c", "quorum/locker_key.c",
    "quorum/locker_text.c", "quorum/motion.c", "quorum/request.c", "quorum/shamir.c",
    "quorum/request_file.c", "signing/classify.c",
    "signing/joint_letter.c", "signing/letter.c", "signing/lookalike.c", "signing/release.c",
    "signing/release_verdict.c", "signing/signature_search.c", "signing/signers_file.c",
    "signing/signing_key.c", "signing/verify.c", "signing/withdrawal.c", "text/code_points.c",
    "text/find_signatures.c", "text/mail_cleanup.c", "text/normalise.c", "text/passphrase.c",
    "text/generated_passphrase.c", "text/container.c", "text/mail_escapes.c", "text/mail_parts.c",
    "text/phrase_input.c", "text/phrase_sheet.c", "text/age_scan.c", "text/age_scan_list.c",
]
SENTENCE = re.compile(r'_\("([^"]*)"\)')


def read(name: str) -> str:
    """A piece of a page."""
    return (TOP / "page" / name).read_text("utf-8")


# ---- the C ----

class SmallPages:
    """Compiles the pages other than the app. What all of them may need becomes one library."""

    def __init__(self, tools: Toolchain, pages: list[Page]) -> None:
        self.tools = tools
        used = [library(tools, "small", ["-Oz"])
                for library in (libraries.sodium, libraries.utf8proc)]
        flags = ["-Oz", "-std=gnu2x", "-D_GNU_SOURCE", "-Wall", "-Wextra", "-Werror",
                 "-Dstrerrordesc_np=strerror", "-Ipage/common/include", "-Ipage", "-Iinclude",
                 *(f"-I{layer}" for layer in tools.find("src/*")),
                 *(flag for library in used for flag in library.includes)]
        modules = [tools.find(f"src/*/{file}")[0] for file in MODULES]
        self.library = [*tools.objects("small", modules, flags),
                        *(made for library in used for made in library.objects)]
        self.own = {page.folder: tools.objects("small", self.files(page), flags) for page in pages}

    def files(self, page: Page) -> list[str]:
        """A page's own C."""
        shared = [name.replace(".ts", ".c") for name in modules_of(page.script)
                  if name.startswith("common/")]
        return [*(f"page/{name}" for name in COMMON + shared if (TOP / "page" / name).exists()),
                *(str(file.relative_to(TOP))
                  for file in sorted(TOP.glob(f"page/{page.folder}/*.c")))]

    def link(self, page: Page) -> tuple[bytes, str]:
        """A page's C as WebAssembly, and that as JavaScript."""
        inputs = [*self.own[page.folder], self.tools.archive("small.a", self.library)]
        wasm, script = f"{page.folder}.wasm", f"{page.folder}.js"
        module = self.tools.cached(
            ["emcc", "-Oz", *inputs, "--no-entry", "-sINITIAL_MEMORY=4MB",
             "-sALLOW_MEMORY_GROWTH=1", "-sMAXIMUM_MEMORY=1GB", "-sTOTAL_STACK=1MB",
             "-sERROR_ON_UNDEFINED_SYMBOLS=0", "-o", wasm],  # start.js checks the imports
            inputs, wasm)
        text = self.tools.cached(["wasm2js", "-Oz", "--emscripten", wasm, "-o", script], [wasm],
                                 script).decode()
        text = re.sub(r"^\s+", "", text, flags=re.M)
        return module, text.replace("function instantiate(", "function compiled(", 1)


# ---- what people read ----

@functools.cache
def translations(po: pathlib.Path, work: pathlib.Path) -> gettext.GNUTranslations:
    """One language, compiled once for all pages."""
    run("msgfmt", "--check", po, "-o", work / "messages.mo")
    with (work / "messages.mo").open("rb") as compiled:
        return gettext.GNUTranslations(compiled)


def catalogue(page: Page, folder: pathlib.Path, work: pathlib.Path) -> dict[str, dict[str, str]]:
    """What po/ has of a page's sentences, by language."""
    said = set()
    files = [f"page/{page.folder}/*", "page/common/*.c", *page.says,
             *(f"page/{name}" for name in modules_of(page.script))]
    for name in {file for pattern in files for file in TOP.glob(pattern) if file.is_file()}:
        text = re.sub(r'"\s*\n\s*"', "", name.read_text("utf-8"))
        found = re.findall(r'_\("((?:\\.|[^"\\])*)"\)', text)
        said |= {json.loads(f'"{sentence}"') for sentence in found}
    languages = {}
    for po in sorted(folder.glob("*.po")):
        words = translations(po, work)
        languages[po.stem] = {text: words.gettext(text) for text in sorted(said)
                              if words.gettext(text) != text}
    return languages


def bare(text: str, words: dict[str, dict[str, str]]) -> str:
    """The sentence that needs no script, in the other languages."""
    said = SENTENCE.findall(text.split('id="bare"')[1])[0]
    return "".join(f'<p lang="{language}" dir="auto">{html.escape(known[said])}</p>'
                   for language, known in words.items() if said in known)


def policy_hash(text: str) -> str:
    """A script or style as the content policy names it."""
    return "'sha256-" + base64.b64encode(hashlib.sha256(text.encode()).digest()).decode() + "'"


def put_together(page: Page, words: dict[str, dict[str, str]], more: dict[str, str],
                 allowed: str) -> str:
    """The file. `more` has the pieces of its engine, and `allowed` the policy that they need."""
    text = read(f"{page.folder}/{page.folder}.html")
    script, style = bundle(page.script), bundle(page.style)
    hashes = " ".join(policy_hash(one) for one in (more.get("compiled"), script) if one)
    pieces = {
        "policy": "default-src 'none'; base-uri 'none'; form-action 'none'; "
                  f"script-src {hashes} 'wasm-unsafe-eval'; "
                  f"style-src {policy_hash(style)}; {allowed}; "
                  "require-trusted-types-for 'script'",
        "bare": bare(text, words), "style": style, "script": script, **more,
        "catalogue": json.dumps(words, ensure_ascii=False, sort_keys=True).replace("<", "\\u003c"),
    }
    text = SENTENCE.sub(lambda found: html.escape(found[1]), text)
    return re.sub(r"@(\w+)@", lambda found: pieces[found[1]], text)


def small_page(page: Page, words: dict[str, dict[str, str]], compiler: SmallPages) -> str:
    """It also runs where a browser has no WebAssembly."""
    wasm, compiled = compiler.link(page)
    return put_together(page, words,
                        {"compiled": compiled, "wasm": base64.b64encode(wasm).decode()},
                        "media-src blob:")


def app_page(words: dict[str, dict[str, str]], module: bytes, trustee_page: bytes,
             converter: str) -> str:
    """The page that runs the whole command. Its checklist hands out the trustees' page."""
    packed = base64.b64encode(gzip.compress(trustee_page, 9, mtime=0)).decode()
    return put_together(PAGES[APP], words,
                        {"engine": engine.elements(module), "jobs": job_table.as_json(),
                         "trustee": packed, "converter": converter, "sheets": sheet.as_json()},
                        "worker-src blob:; media-src blob:; img-src data: blob:")


def main() -> None:
    """Make them all."""
    parser = argparse.ArgumentParser()
    parser.add_argument("sources", type=pathlib.Path)
    parser.add_argument("out", type=pathlib.Path)
    parser.add_argument("po", type=pathlib.Path, nargs="?", default=TOP / "po")
    parser.add_argument("--only", action="append", choices=PAGES)
    parser.add_argument("--quick", action="store_true")
    given = parser.parse_args()
    sources, out, names = given.sources.resolve(), given.out.resolve(), given.only or list(PAGES)
    inside_app = [TRUSTEE, VERIFIER, WITNESS] if APP in names else []
    small = [name for name in PAGES if name != APP and name in names + inside_app]

    tools = Toolchain(sources, out / "work")
    compiler = SmallPages(tools, [PAGES[name] for name in small]) if small else None
    app = engine.Engine(tools) if APP in names else None
    tools.compile()
    substitutes = libraries.substitutes_notice(sources)
    if compiler:
        notices = libraries.notices(sources, libraries.NOTICES) + substitutes
        loader = tools.generate("loader.js", bundle("common/wasm.ts", "--global-name=loader"))
        for name in small:
            words = catalogue(PAGES[name], given.po.resolve(), tools.work)
            (out / name).write_text(small_page(PAGES[name], words, compiler) + notices, "utf-8")
            run("node", TOP / "page/start.js", out / name, PAGES[name].first, loader,
                cwd=tools.work)
            print(out / name)
    if app:
        app.embed_pages(out)
        words = catalogue(PAGES[APP], given.po.resolve(), tools.work)
        library = sources / "mediabunny"  # Without it, the app makes no proxies.
        page = app_page(words, app.module(given.quick), (out / TRUSTEE).read_bytes(),
                        engine.converter_element(library) if library.is_dir() else "")
        page += libraries.notices(sources, libraries.APP_NOTICES) + substitutes
        if library.is_dir():
            page += libraries.mediabunny_notice(sources)
        (out / APP).write_text(page, "utf-8")
        (out / "engine_cases.wasm").write_bytes(app.test_module())
        print(out / APP)


if __name__ == "__main__":
    main()
