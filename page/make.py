#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make the pages: each one file for a browser, out of this project's own C rooms and a script.

usage: make.py SOURCES OUT-FOLDER [PO-FOLDER]

SOURCES holds the libraries' sources, as page/build fetches them; nothing is fetched here. What is
between two @ in a page's HTML is filled in; @VOICE.txt@ stays for `safelight voice`, @age1...@
for `safelight record page`, and @LETTER.txt@ for `safelight letter make`.
"""
import base64
import gettext
import hashlib
import html
import json
import pathlib
import re
import subprocess
import sys
import tempfile
from typing import Iterable, NamedTuple

TOP = pathlib.Path(__file__).resolve().parents[1]


class Page(NamedTuple):
    """One file: its C and its HTML are those of its folder."""
    folder: str
    first: str  # a function of its C that always tells something: start.js
    scripts: list[str]  # one that pages share brings the C of its name along
    styles: list[str]
    says: list[str]  # the C, besides its own, whose sentences people read there


PAGES = {
    "voice.html": Page("voice", "page_judge", ["voice/voice.js", "voice/film.js"], [],
                       ["src/common/base/*.c", "src/common/text/*.c", "src/trust/signing/*.c"]),
    "safelight.html": Page("trustee", "page_draw", ["common/hand_on.js", "trustee/screens.js",
                                                    "trustee/journeys.js", "trustee/sign.js",
                                                    "trustee/clip.js"],
                           ["common/forms.css", "trustee/trustee.css"], []),
    "tell.html": Page("tell", "page_seal", ["common/seal.js", "common/hand_on.js", "tell/tell.js"],
                      ["common/forms.css", "tell/tell.css"], []),
    "letter.html": Page("letter", "page_letter", ["common/seal.js", "common/hand_on.js",
                                                  "letter/letter.js"],
                        ["common/forms.css", "letter/letter.css"], []),
}
COMMON = ["common/crypto.c", "common/page.c"]  # in every page
# What any page may need; the linker takes what it does need.
MODULES = [
    "base/amount.c", "base/base64.c", "base/bytes.c", "base/confusables.c", "base/err.c",
    "base/fields.c", "base/hex.c", "base/message.c", "base/system_files.c", "base/utf8.c",
    "context/quorum.c", "crypto/age_header.c", "crypto/age_in_memory.c", "crypto/age_keys.c",
    "crypto/age_parse.c", "crypto/age_payload.c", "crypto/age_reader.c", "crypto/age_scrypt.c",
    "crypto/age_writer.c", "crypto/age_x25519.c", "crypto/armor.c", "crypto/bech32.c",
    "crypto/group.c", "crypto/recovery_phrase.c", "crypto/secret.c", "crypto/sign.c",
    "crypto/ssh_sign.c", "crypto/verification_code.c", "crypto/word_list.c", "format/bodies.c",
    "format/contact.c", "format/control_bodies.c", "format/entry.c", "format/field_writer.c",
    "format/invitation.c", "format/object_name.c", "format/session.c", "format/setup.c",
    "format/signing_bodies.c", "format/testimony.c", "home/identity.c",
    "home/passphrase_encryption.c", "home/passphrase_strength.c", "home/vault.c",
    "members/identity.c", "members/invitation_check.c", "members/signers_state.c",
    "members/trusted_entries.c", "members/trustee_signing_key.c", "publish/joint_letter_trustee.c",
    "publish/letter_files.c", "quorum/answer.c", "quorum/armor.c", "quorum/combine.c",
    "quorum/dleq.c", "quorum/encoding.c", "quorum/later_locker.c", "quorum/locker_key.c",
    "quorum/locker_text.c", "quorum/motion.c", "quorum/request.c", "quorum/shamir.c",
    "signing/classify.c",
    "signing/joint_letter.c", "signing/letter.c", "signing/lookalike.c", "signing/release.c",
    "signing/release_verdict.c", "signing/signature_search.c", "signing/signers_file.c",
    "signing/signing_key.c", "signing/verify.c", "signing/withdrawal.c", "text/code_points.c",
    "text/find_signatures.c", "text/mail_cleanup.c", "text/normalise.c", "text/passphrase.c",
    "text/phrase_input.c",
]
# Everything is made small; but films go through these, and passphrases through the last.
FAST = [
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
# Whose code is in a page, beside our own, and the notice that asks to go with it.
NOTICES = ["libsodium-*/LICENSE", "utf8proc-*/LICENSE.md", "system/lib/libc/musl/COPYRIGHT"]
SENTENCE = re.compile(r'_\("([^"]*)"\)')


def run(*command: str | pathlib.Path, cwd: pathlib.Path = TOP) -> None:
    """Run a program that says something only when it fails."""
    done = subprocess.run([*map(str, command)], cwd=cwd, capture_output=True, text=True,
                          check=False)
    if done.returncode != 0:
        sys.exit(f"{done.stdout}{done.stderr}make.py: {command[0]} ended with {done.returncode}")


def read(name: str) -> str:
    """A piece of a page."""
    return (TOP / "page" / name).read_text("utf-8")


# ---- the C ----

class Compiler:
    """Makes objects; what all pages may need becomes one library."""

    def __init__(self, sources: pathlib.Path, work: pathlib.Path) -> None:
        self.sources, self.work = sources, work
        sodium = next(sources.glob("libsodium-*/src/libsodium"))
        utf8proc = next(sources.glob("utf8proc-*/"))
        version = (sodium / "include/sodium/version.h.in").read_text("utf-8")
        (work / "sodium").mkdir()
        (work / "sodium/version.h").write_text(re.sub(r"@\w*MINIMAL_DEF@", "",
                                                      re.sub(r"@\w*VERSION\w*@", "0", version)))
        self.libraries = [f"-I{sodium}/include", f"-I{sodium}/include/sodium", f"-I{work}",
                          f"-I{utf8proc}", "-DSODIUM_STATIC", "-DUTF8PROC_STATIC"]
        self.ours = ["-std=gnu2x", "-D_GNU_SOURCE", "-Wall", "-Wextra", "-Werror",
                     "-Dstrerrordesc_np=strerror", f"-I{TOP}/page/common/include",
                     f"-I{TOP}/page", f"-I{TOP}/include",
                     *(f"-I{layer}" for layer in sorted(TOP.glob("src/*")))]
        theirs = ["-w", "-DCONFIGURED=1", "-DNATIVE_LITTLE_ENDIAN=1", f"-I{work}/sodium"]
        made = [*self.compile(self.ours, [next(TOP.glob(f"src/*/{file}")) for file in MODULES]),
                *self.compile(theirs, [*(sodium / file for file in SODIUM),
                                       utf8proc / "utf8proc.c"]),
                *self.compile(["-O3", *theirs], [sodium / file for file in FAST])]
        self.library = work / "modules.a"
        run("emar", "qcsD", self.library, *made)  # rooms may have files of one name

    def compile(self, flags: list[str], files: Iterable[pathlib.Path]) -> list[pathlib.Path]:
        """Objects. As many files at a time as have names of their own: emcc begins slowly."""
        batches: list[dict[str, pathlib.Path]] = []
        for file in files:
            if all(file.stem in batch for batch in batches):
                batches.append({})
            next(batch for batch in batches if file.stem not in batch)[file.stem] = file
        made = []
        for batch in batches:
            place = pathlib.Path(tempfile.mkdtemp(dir=self.work))
            run("emcc", "-Oz", f"-ffile-prefix-map={self.sources}=.",
                f"-ffile-prefix-map={TOP}=.", *flags, *self.libraries, "-c", *batch.values(),
                cwd=place)
            made += [place / f"{name}.o" for name in batch]
        return made

    def link(self, page: Page) -> tuple[bytes, str]:
        """A page's C as WebAssembly, and that as JavaScript."""
        shared = [TOP / "page" / name.replace(".js", ".c") for name in page.scripts
                  if name.startswith("common/")]
        files = [*(TOP / "page" / name for name in COMMON), *filter(pathlib.Path.exists, shared),
                 *sorted((TOP / "page" / page.folder).glob("*.c"))]
        objects = self.compile(self.ours, files)
        wasm, script = self.work / f"{page.folder}.wasm", self.work / f"{page.folder}.js"
        run("emcc", "-Oz", *objects, self.library, "--no-entry", "-sINITIAL_MEMORY=4MB",
            "-sALLOW_MEMORY_GROWTH=1", "-sMAXIMUM_MEMORY=1GB", "-sTOTAL_STACK=1MB",
            "-sERROR_ON_UNDEFINED_SYMBOLS=0", "-o", wasm)  # the script has them: start.js
        run("wasm2js", "-Oz", "--emscripten", wasm, "-o", script)
        text = re.sub(r"^\s+", "", script.read_text("utf-8"), flags=re.M)
        return wasm.read_bytes(), text.replace("function instantiate(", "function compiled(", 1)


def notices(sources: pathlib.Path) -> str:
    """What the makers of foreign code in a page want to be said, as a comment at its end."""
    found = subprocess.run(["em-config", "EMSCRIPTEN_ROOT"], capture_output=True, text=True,
                           check=True)
    texts = [file.read_text("utf-8") for place in (sources, pathlib.Path(found.stdout.strip()))
             for name in NOTICES for file in place.glob(name)]
    if len(texts) != len(NOTICES):
        sys.exit("make.py: a library came without its notice")
    said = "\n".join(re.sub(r"-{2,}", "", text) for text in texts)
    return f"<!--\nCode of libsodium, utf8proc and musl is in this page.\n\n{said.strip()}\n-->\n"


# ---- what people read ----

def catalogue(page: Page, folder: pathlib.Path, work: pathlib.Path) -> dict[str, dict[str, str]]:
    """What po/ has of a page's sentences, by language."""
    said = set()
    files = [f"page/{page.folder}/*", "page/common/*.[cjh]*", *page.says]
    for name in sorted(file for pattern in files for file in TOP.glob(pattern)):
        text = re.sub(r'"\s*\n\s*"', "", name.read_text("utf-8"))
        found = re.findall(r'_\("((?:\\.|[^"\\])*)"\)', text)
        said |= {json.loads(f'"{sentence}"') for sentence in found}
    languages = {}
    for po in sorted(folder.glob("*.po")):
        run("msgfmt", "--check", po, "-o", work / "messages.mo")
        with (work / "messages.mo").open("rb") as compiled:
            words = gettext.GNUTranslations(compiled)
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


def put_together(page: Page, wasm: bytes, compiled: str, words: dict[str, dict[str, str]]) -> str:
    """The file."""
    text = read(f"{page.folder}/{page.folder}.html")
    script = "".join(map(read, ["common/common.js", *page.scripts]))
    style = "".join(map(read, ["common/common.css", *page.styles]))
    pieces = {
        "policy": "default-src 'none'; base-uri 'none'; form-action 'none'; "
                  f"script-src {policy_hash(compiled)} {policy_hash(script)} 'wasm-unsafe-eval'; "
                  f"style-src {policy_hash(style)}; media-src blob:; "
                  "require-trusted-types-for 'script'",
        "bare": bare(text, words), "style": style, "script": script, "compiled": compiled,
        "wasm": base64.b64encode(wasm).decode(),
        "catalogue": json.dumps(words, ensure_ascii=False, sort_keys=True).replace("<", "\\u003c"),
    }
    text = SENTENCE.sub(lambda found: html.escape(found[1]), text)
    return re.sub(r"@(\w+)@", lambda found: pieces[found[1]], text)


def main() -> None:
    """Make them all."""
    sources, out = pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2])
    po = pathlib.Path(sys.argv[3]) if len(sys.argv) > 3 else TOP / "po"
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        compiler = Compiler(sources, work)
        foreign = notices(sources)
        for name, page in PAGES.items():
            wasm, compiled = compiler.link(page)
            words = catalogue(page, po, work)
            (out / name).write_text(put_together(page, wasm, compiled, words) + foreign, "utf-8")
            run("node", TOP / "page/start.js", out / name, page.first)
            print(out / name)


if __name__ == "__main__":
    main()
