# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds safelight.exe from src/, windows/ and the libraries. windows/build calls it.

usage: make_exe.py SOURCES CACHE OUT
"""
import pathlib
import re
import sys

import catalogues
import configured
from configured import CC, HOST
from cross_compiler import CrossCompiler
from exe_libraries import UNALIGNED_STACK, UNICODE, all_libraries
from libraries import folder, substitutes
from toolchain import TOP, run, system_sources

PROGRAMS = {"safelight.exe": "windows/main.c",
            "library_cases.exe": "tests/windows/library_cases.c"}
FLAGS = ["-O2", "-std=gnu2x", "-D_GNU_SOURCE", "-D_FILE_OFFSET_BITS=64", "-D_WIN32_WINNT=0x0a00",
         "-D__USE_MINGW_ANSI_STDIO=1", "-mno-ms-bitfields", "-Wall", "-Wextra", "-Werror",
         "-Wshadow", "-Wvla", "-fstack-protector-strong", "-fno-strict-overflow",
         "-fno-delete-null-pointer-checks", "-ftrivial-auto-var-init=zero",
         "-Iwindows/include", "-include", "windows/include/windows_libc.h", "-Iinclude", "-Isrc",
         "-iquote", ".", "-idirafter", "page/app/engine/include"]  # linux/openat2.h, curl/curl.h
FILE_FLAGS = {
    "src/programs/cli/main.c": ["-Dmain=sl_main"],
    "src/programs/cli/terminal_line.c": UNICODE,
    "src/footage/card/camera_patterns.c": UNICODE,
    "src/footage/card/xxh128_avx2.c": ["-mavx2", UNALIGNED_STACK],
}
# Windows takes these from its own folder (they are "known DLLs"). It would look for any other one
# beside the program first, on a USB stick that others can write to.
SYSTEM_DLLS = ["advapi32", "kernel32", "msvcrt", "ntdll", "ole32", "shell32", "user32", "ws2_32"]
LINK_FLAGS = ["-municode", "-static", "-fstack-protector-strong",
              f"-Wl,--no-insert-timestamp,--stack,{8 << 20}",
              "-Wl,--nxcompat,--dynamicbase,--high-entropy-va",
              "-lgcrypt", "-lgpg-error", "-lws2_32", "-lole32", "-luuid",
              # ntdll exports parts of a C library too, which must not replace mingw's.
              "-lmingwex", "-lmsvcrt", "-lntdll"]


def build_text(tools: CrossCompiler) -> str:
    """What --version prints after the version."""
    commit = run(TOP / "tools/commit.sh").strip()
    versions = (f"{name} {folder(tools, package).split('-')[1]}" for name, package in (
        ("libsodium", "libsodium"), ("OpenSSL", "openssl"), ("zstd", "libzstd"),
        ("ISA-L", "libisal")))
    return ", ".join(["preview for Windows, tested under Wine only", commit,
                      "gcc " + run(CC, "-dumpversion").strip(), *versions,
                      *substitutes(tools.work / "sources")])


def root_certificates() -> str:
    """Debian's list as C, without what the administrator of this machine has added."""
    files = sorted(pathlib.Path("/usr/share/ca-certificates/mozilla").iterdir())
    lines = (f'"{line}\\n"\n' for file in files for line in file.read_text("ascii").splitlines())
    return f"const char sl_root_certificates[] =\n{''.join(lines)};\n"


def generated_files(tools: CrossCompiler) -> list[str]:
    """The C that meson generates on Linux, the translations and the root certificates."""
    scripts: dict[str, list[str | pathlib.Path]] = {
        "make_window": [], "make_page": [TOP / "build-page"],
        "make_app_page": [TOP / "build-page/app.html"],
        "make_text": ["src/jobs/testimony/check.sh", "testimony/export_views.h",
                      "sl_record_check_sh"]}
    files = [tools.generate("generated/catalogues.c", catalogues.as_c()),
             tools.generate("generated/roots.c", root_certificates()),
             tools.generate("generated/build.c",
                            f'const char sl_cli_build_text[] = "{build_text(tools)}";\n')]
    for script, arguments in scripts.items():
        files.append(f"generated/{script.removeprefix('make_')}.c")
        run(TOP / f"tools/{script}.py", *arguments, files[-1], cwd=tools.work)
    return files


def wrapped_functions(files: list[str]) -> list[str]:
    """Where one of the files defines __wrap_NAME(), all calls of a library's NAME() go there."""
    text = "".join((TOP / file).read_text("utf-8") for file in files)
    return [f"-Wl,--wrap={name}" for name in sorted(set(re.findall(r"\b__wrap_(\w+)\(", text)))]


def check_imports(exe: pathlib.Path) -> None:
    """Ends the build if the program needs a DLL outside SYSTEM_DLLS."""
    imported = re.findall(r"dll name: (\S+)\.dll", run(f"{HOST}-objdump", "-p", exe).lower())
    if not imported or set(imported) - set(SYSTEM_DLLS):
        sys.exit(f"windows/build: {exe.name} imports {sorted(set(imported) - set(SYSTEM_DLLS))}: "
                 "use LoadLibraryExW() with LOAD_LIBRARY_SEARCH_SYSTEM32 instead")


def main() -> None:
    """Any warning in our code and any undefined symbol fails the build."""
    sources, cache, out = (pathlib.Path(path).resolve() for path in sys.argv[1:])
    built = {package: configured.cached(package, next(sources.glob(f"{package}-*/")), cache)
             for package in configured.SCRIPTS}
    tools = CrossCompiler({"sources": sources, **built}, out / "work")
    libraries = all_libraries(tools)
    flags = [*FLAGS, *(f"-I{layer}" for layer in tools.find("src/*")), *libraries.includes,
             *(f"-I{package}/include" for package in built)]

    def objects(files: list[str]) -> list[str]:
        return [made for file in files
                for made in tools.objects("exe", [file], flags + FILE_FLAGS.get(file, []))]

    modules, own = system_sources("windows")
    archives = [tools.step("ar", "modules.a",
                           objects(modules + generated_files(tools)) + libraries.objects, []),
                *(f"{package}/library.a" for package in built)]
    manifest = tools.step("windres", "manifest.o", [
        tools.generate("manifest.rc", '1 24 "windows/safelight.manifest"\n'),
        "|", "windows/safelight.manifest"], [])
    shared = objects([file for file in own if file not in PROGRAMS.values()])
    for name, main_file in PROGRAMS.items():
        tools.step("link", name, [*objects([main_file]), *shared, manifest, *archives],
                   LINK_FLAGS + wrapped_functions(own))
    tools.step("link", "os_contract.exe",
               [*objects(["windows/main.c", "tests/windows/os_contract.c"]), *shared, manifest,
                *archives], LINK_FLAGS + wrapped_functions(own))
    tools.compile()
    check_imports(tools.work / "safelight.exe")
    run("env", "SOURCE_DATE_EPOCH=0", f"{HOST}-strip", "--preserve-dates", "-o",
        out / "safelight.exe", tools.work / "safelight.exe")


if __name__ == "__main__":
    main()
