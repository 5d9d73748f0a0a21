# SPDX-License-Identifier: GPL-3.0-or-later
"""The libraries in the pages: which of their files are compiled, how they are configured, and
their licence notices. page/build fetches their sources from Debian.
"""
import json
import pathlib
import re
from typing import NamedTuple

from toolchain import Toolchain, run

# Footage goes through these, and passphrases through the last, so they are compiled for speed.
SODIUM_FAST = [
    "crypto_hash/sha256/cp/hash_sha256_cp.c",
    "crypto_onetimeauth/poly1305/donna/poly1305_donna.c",
    "crypto_stream/chacha20/ref/chacha20_ref.c",
    "crypto_pwhash/scryptsalsa208sha256/nosse/pwhash_scryptsalsa208sha256_nosse.c",
]
SODIUM = [
    "crypto_aead/chacha20poly1305/sodium/aead_chacha20poly1305.c",
    "crypto_auth/hmacsha256/auth_hmacsha256.c", "crypto_core/ed25519/core_ed25519.c",
    "crypto_core/ed25519/core_ristretto255.c", "crypto_core/ed25519/ref10/ed25519_ref10.c",
    "crypto_hash/sha512/cp/hash_sha512_cp.c", "crypto_onetimeauth/poly1305/onetimeauth_poly1305.c",
    "crypto_pwhash/scryptsalsa208sha256/crypto_scrypt-common.c",
    "crypto_pwhash/scryptsalsa208sha256/pbkdf2-sha256.c",
    "crypto_pwhash/scryptsalsa208sha256/pwhash_scryptsalsa208sha256.c",
    "crypto_pwhash/scryptsalsa208sha256/scrypt_platform.c", "crypto_scalarmult/crypto_scalarmult.c",
    "crypto_scalarmult/curve25519/ref10/x25519_ref10.c",
    "crypto_scalarmult/curve25519/scalarmult_curve25519.c",
    "crypto_scalarmult/ristretto255/ref10/scalarmult_ristretto255_ref10.c",
    "crypto_sign/crypto_sign.c", "crypto_sign/ed25519/ref10/keypair.c",
    "crypto_sign/ed25519/ref10/open.c", "crypto_sign/ed25519/ref10/sign.c",
    "crypto_sign/ed25519/sign_ed25519.c",
    "crypto_stream/chacha20/stream_chacha20.c", "crypto_verify/sodium/verify.c", "sodium/codecs.c",
    "sodium/core.c", "sodium/runtime.c", "sodium/utils.c",
]
SODIUM_SIPHASH = [
    "crypto_shorthash/crypto_shorthash.c", "crypto_shorthash/siphash24/shorthash_siphash24.c",
    "crypto_shorthash/siphash24/ref/shorthash_siphash24_ref.c",
    "crypto_shorthash/siphash24/ref/shorthash_siphashx24_ref.c",
]
XML = ["SAX2", "buf", "chvalid", "dict", "encoding", "entities", "error", "globals", "hash", "list",
       "parser", "parserInternals", "threads", "tree", "uri", "valid", "xmlIO", "xmlmemory",
       "xmlstring"]
XML_FEATURES = ["WITH_PUSH", "WITH_ICONV"]
XML_HEADERS = ["CTYPE", "ERRNO", "INTTYPES", "LIMITS", "STDINT", "STDLIB", "TIME"]
ZLIB = ["adler32", "crc32", "deflate", "trees", "zutil"]

# The notice of each library, below the folder of sources or below emscripten's own.
NOTICES = {"libsodium": "libsodium-*/LICENSE", "utf8proc": "utf8proc-*/LICENSE.md",
           "musl": "system/lib/libc/musl/COPYRIGHT"}
APP_NOTICES = {**NOTICES, "zstd": "libzstd-*/LICENSE", "jansson": "jansson-*/LICENSE",
               "xxHash": "xxhash-*/LICENSE", "ISA-L": "libisal-*/LICENSE",
               "libxml2": "libxml2-*/Copyright", "zlib": "zlib-*/LICENSE",
               "libmd": "libmd-*/COPYING"}


class Library(NamedTuple):
    """What a library adds to a page."""
    includes: list[str]  # flags for the code that uses it
    objects: list[str]


def fill(tools: Toolchain, template: str, values: dict[str, str]) -> str:
    """Does the work of a configure script. A name without a value becomes 0."""
    return re.sub(r"@(\w+)@", lambda found: values.get(found[1], "0"),
                  (tools.work / template).read_text("utf-8"))


def folder(tools: Toolchain, package: str) -> str:
    """Where a source package was unpacked."""
    return tools.find(f"sources/{package}-*/debian")[0].removesuffix("/debian")


def sodium(tools: Toolchain, group: str, flags: list[str]) -> Library:
    """Ciphers, hashes, curves and scrypt."""
    top = folder(tools, "libsodium") + "/src/libsodium"
    tools.generate("sodium/sodium/version.h", fill(tools, f"{top}/include/sodium/version.h.in",
                                                   {"SODIUM_LIBRARY_MINIMAL_DEF": ""}))
    includes = [f"-I{top}/include", f"-I{top}/include/sodium", "-Isodium", "-DSODIUM_STATIC"]
    flags = [*flags, *includes, "-Isodium/sodium", "-w", "-DCONFIGURED=1",
             "-DNATIVE_LITTLE_ENDIAN=1",
             # Otherwise it wipes memory byte by byte.
             "-D_GNU_SOURCE", "-DHAVE_EXPLICIT_BZERO=1"]
    return Library(includes, [
        *tools.objects(group, (f"{top}/{file}" for file in SODIUM + SODIUM_SIPHASH), flags),
        *tools.objects(group, (f"{top}/{file}" for file in SODIUM_FAST), [*flags, "-O3"])])


def utf8proc(tools: Toolchain, group: str, flags: list[str]) -> Library:
    """Unicode normalisation."""
    top = folder(tools, "utf8proc")
    includes = [f"-I{top}", "-DUTF8PROC_STATIC"]
    return Library(includes, tools.objects(group, [f"{top}/utf8proc.c"], [*flags, *includes, "-w"]))


def zstd(tools: Toolchain, group: str, flags: list[str]) -> Library:
    """Compresses manifests."""
    top = folder(tools, "libzstd") + "/lib"
    files = [file for part in ("common", "compress", "decompress")
             for file in tools.find(f"{top}/{part}/*.c")]
    return Library([f"-I{top}"], tools.objects(group, files, [
        *flags, "-w", "-DZSTD_DISABLE_ASM", "-DZSTD_NO_TRACE", "-DZSTD_NO_INLINE"]))


def jansson(tools: Toolchain, group: str, flags: list[str]) -> Library:
    """Reads JSON."""
    top = folder(tools, "jansson") + "/src"
    tools.generate("jansson/jansson_config.h", fill(tools, f"{top}/jansson_config.h.in", {
        "json_inline": "inline", "json_have_long_long": "1"}))
    tools.generate("jansson/jansson_private_config.h", "#define INITIAL_HASHTABLE_ORDER 3\n")
    includes = ["-Ijansson", f"-I{top}"]
    return Library(includes, tools.objects(group, tools.find(f"{top}/*.c"), [
        *flags, *includes, "-w", "-DHAVE_STDINT_H", "-DHAVE_UNISTD_H"]))


def xxhash(tools: Toolchain, group: str, flags: list[str]) -> Library:
    """XXH128 and XXH64."""
    top = folder(tools, "xxhash")
    return Library([f"-I{top}"], tools.objects(group, [f"{top}/xxhash.c"], [*flags, "-w", "-O3"]))


def isal(tools: Toolchain, group: str, flags: list[str]) -> Library:
    """The arithmetic of the erasure code."""
    top = folder(tools, "libisal")
    flags = [*flags, "-Dec_init_tables_base=ec_init_tables"]  # its name since ISA-L 2.31
    return Library([], tools.objects(group, [f"{top}/erasure_code/ec_base.c"],
                                     [*flags, "-w", f"-I{top}/include"]))


def libxml2(tools: Toolchain, group: str, flags: list[str]) -> Library:
    """Reads MHL manifests."""
    top = folder(tools, "libxml2")
    version = re.findall(r"(\d+)\.(\d+)\.(\d+)", top)[-1]  # Debian may add "+really2.9.14"
    tools.generate("xml/libxml/xmlversion.h", fill(
        tools, f"{top}/include/libxml/xmlversion.h.in",
        {**dict.fromkeys(XML_FEATURES, "1"), "VERSION": ".".join(version),
         "LIBXML_VERSION_NUMBER": "{}{:0>2}{:0>2}".format(*version)}))
    tools.generate("xml/private/config.h", "#include <unistd.h>\n" +
                   "#define ICONV_CONST\n#define HAVE_VA_COPY 1\n" +
                   "".join(f"#define HAVE_{name}_H 1\n" for name in XML_HEADERS) +
                   "".join(f"#define HAVE_{name} 1\n" for name in ("RAND", "SRAND", "TIME")))
    includes = ["-Ixml", f"-I{top}/include"]
    return Library(includes, tools.objects(group, (f"{top}/{name}.c" for name in XML),
                                           [*flags, *includes, "-w", "-Ixml/private"]))


def zlib(tools: Toolchain, group: str, flags: list[str]) -> Library:
    """Compresses a report's workbook."""
    top = folder(tools, "zlib")
    return Library([f"-I{top}"], tools.objects(group, (f"{top}/{name}.c" for name in ZLIB),
                                               [*flags, "-w"]))


def libmd(tools: Toolchain, group: str, flags: list[str]) -> Library:
    """MD5 and SHA-1, for the MHL manifests that cameras and other programs write."""
    top = folder(tools, "libmd")
    tools.generate("md/config.h", "#include <endian.h>\n")
    includes = [f"-I{top}/include"]
    return Library(includes, tools.objects(group, [f"{top}/src/md5.c", f"{top}/src/sha1.c"],
                                           [*flags, *includes, "-w", "-Imd", "-O3"]))


def substitutes(sources: pathlib.Path) -> list[str]:
    """Each library that is not the pinned version, because Debian has replaced that."""
    records = {file.stem: json.loads(file.read_text("utf-8"))
               for file in sorted(sources.glob("*.substitute"))}
    return [f"{package} {record['pin']['version']} instead of the pinned {record['replaces']}"
            for package, record in records.items()]


def notices(sources: pathlib.Path, wanted: dict[str, str]) -> str:
    """The libraries' licence notices, as a comment for the end of a page."""
    places = [sources, pathlib.Path(run("em-config", "EMSCRIPTEN_ROOT").strip())]
    texts = []
    for name, pattern in wanted.items():
        files = [file for place in places for file in place.glob(pattern)]
        if len(files) != 1:
            raise SystemExit(f"make.py: {name} came without its notice")
        texts.append(f"{name}:\n\n" + re.sub(r"-{2,}", "", files[0].read_text("utf-8")).strip())
    return ("<!--\nThis page contains code of " + ", ".join(wanted) + ".\n\n" +
            "\n\n".join(texts) + "\n-->\n")


def substitutes_notice(sources: pathlib.Path) -> str:
    """Explains why this page differs from the release's. It is empty if nothing was replaced."""
    return "".join(f"<!-- Built with {text} -->\n" for text in substitutes(sources))


def mediabunny_notice(sources: pathlib.Path) -> str:
    """Its licence also asks us to say where its source is (MPL 2.0, section 3.2)."""
    return (notices(sources, {"mediabunny": "mediabunny/LICENSE"}) +
            "<!-- The source of mediabunny is in its npm package, and in library-sources.tar of "
            "each Safelight release. -->\n")
