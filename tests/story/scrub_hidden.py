#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A scrubbed copy shows and plays what a player would, and nothing that its original hides. In
these files, red and a low tone are what is hidden; blue and a high tone are what is shown. Prints
TAP.

usage: scrub_hidden.py SAFELIGHT [CASE...]
"""
import array
import json
import os
import pathlib
import re
import shlex
import shutil
import struct
import subprocess
import sys
import tempfile
import traceback
import zlib
from typing import Any, Sequence

SAFELIGHT = os.path.abspath(sys.argv[1])
RED, BLUE = (f"-f lavfi -i color={name}:s=64x48:d=0.4:r=10" for name in ("red", "blue"))
LOW, HIGH = (f"-f lavfi -i sine={hertz}:d=0.4:r=16000" for hertz in (300, 2000))
CORNER = f"{RED} -vf drawbox=x=32:y=0:w=32:h=16:c=blue:t=fill"  # blue at the top right
EACH = "-map 0 -map 1"


class Skip(Exception):
    pass


def ffmpeg(args: str) -> bytes:
    return subprocess.run(["ffmpeg", "-v", "error", "-nostdin", "-y", *shlex.split(args)],
                          check=True, stdout=subprocess.PIPE).stdout


def read(name: str) -> bytes:
    return pathlib.Path(name).read_bytes()


def write(name: str, data: bytes | bytearray) -> None:
    pathlib.Path(name).write_bytes(data)


def scrub(args: str, code: int = 0, within: Sequence[str] = ()) -> list[Any]:
    """The report of each file, with the path of its copy."""
    out = tempfile.mkdtemp(dir=".")
    done = subprocess.run([*within, SAFELIGHT, "--json", "scrub", *args.split(), "--out", out],
                          capture_output=True, text=True, check=False)
    assert done.returncode == code, done
    files = json.loads(done.stdout)["files"]
    assert sorted(os.listdir(out)) == sorted(one["name"] for one in files if one["name"])
    return [one | {"copy": f"{out}/{one['name']}"} for one in files]


def frames(name: str) -> tuple[int, int, list[tuple[int, int, int]]]:
    """Width, height, and the pixels of all frames."""
    data = ffmpeg(f"-i {name} -fps_mode passthrough -pix_fmt rgb24 -c:v ppm -f image2pipe -")
    magic, size, depth, _ = data.split(b"\n", 3)
    pixels = data.replace(b"\n".join((magic, size, depth, b"")), b"")
    width, height = map(int, size.split())
    return width, height, list(zip(pixels[::3], pixels[1::3], pixels[2::3]))


def is_blue(name: str) -> bool:
    return all(red < 100 < blue for red, _, blue in frames(name)[2])


def tones(name: str | pathlib.Path) -> set[str]:
    """Which tones are heard, in pieces of 50 ms."""
    samples = array.array("h", ffmpeg(f"-i {name} -vn -ac 1 -ar 16000 -f s16le -"))
    pieces = (samples[at:at + 800] for at in range(0, len(samples) - 799, 800))
    return {"high" if sum(a < 0 <= b for a, b in zip(piece, piece[1:])) > 30 else "low"
            for piece in pieces if sum(abs(sample) for sample in piece) > 800 * 1500}


def add_box(name: str, path: str, box: bytes) -> None:
    """Append `box` to the last box of `path`, in an MP4 whose index is at its end."""
    data = bytearray(read(name))
    at = data.rindex(b"moov")
    for kind in path.split():
        at = data.index(kind.encode(), at)
        size, = struct.unpack_from(">I", data, at - 4)
        struct.pack_into(">I", data, at - 4, size + len(box))
    data[at - 4 + size:at - 4 + size] = box
    write(name, data)


def set_edits(name: str, edits: list[tuple[int, int]]) -> None:
    """Give the only track an edit list of (start, duration), in seconds."""
    data = read(name)
    scale, = struct.unpack_from(">I", data, data.rindex(b"mdhd") + 16)
    rows = b"".join(struct.pack(">III", int(duration * 1000), int(start * scale), 1 << 16)
                    for start, duration in edits)
    write(name, data.replace(b"edts", b"free"))
    add_box(name, "moov trak", struct.pack(">I4sI4sII", 24 + len(rows), b"edts", 16 + len(rows),
                                           b"elst", 0, len(edits)) + rows)


def replace_element(name: str, placeholder: bytes, element: bytes) -> None:
    """Overwrite a Matroska element with another, and pad the rest."""
    data, spare = read(name), len(placeholder) - len(element) - 2
    assert placeholder in data
    write(name, data.replace(placeholder, element + bytes([0xec, 0x80 | spare]) + bytes(spare), 1))


def exif(orientation: int) -> bytes:
    return b"MM\0*" + struct.pack(">IHHHIHHI", 8, 1, 274, 3, 1, orientation, 0, 0)


def add_chunk(name: str, kind: bytes, body: bytes) -> None:
    data = read(name)
    at = data.index(b"IDAT") - 4
    write(name, data[:at] + struct.pack(">I", len(body)) + kind + body +
          struct.pack(">I", zlib.crc32(kind + body)) + data[at:])


def write_tiff(name: str, pages: list[dict[int, int]]) -> None:
    """Grey pages of 2 by 1 pixels, black then white; each has its own further tags."""
    data = b"II*\0" + struct.pack("<I", 10) + b"\0\xff"
    for number, more in enumerate(pages, 1):
        tags = {256: 2, 257: 1, 258: 8, 259: 1, 262: 1, 273: 8, 277: 1, 278: 1, 279: 2} | more
        data += struct.pack("<H", len(tags))
        data += b"".join(struct.pack("<HHII", tag, 3, 1, tags[tag]) for tag in sorted(tags))
        data += struct.pack("<I", len(data) + 4 if number < len(pages) else 0)
    write(name, data)


def tracks__the_one_that_plays_is_copied() -> None:
    for name in ("two.mov", "two.mkv"):
        ffmpeg(f"{RED} {BLUE} {LOW} {HIGH} {EACH} -map 2 -map 3 -c:a aac -disposition:0 0 "
               f"-disposition:1 default -disposition:2 0 -disposition:3 default {name}")
    for one in scrub("two.mov two.mkv"):
        assert is_blue(one["copy"]) and tones(one["copy"]) == {"high"} and one["sound"]
        assert [note[:20] for note in one["notes"]] == ["only picture track 2",
                                                        "only sound track 2 i"]


def tracks__a_disabled_default_is_not_copied() -> None:
    ffmpeg(f"{LOW} {HIGH} {EACH} -c:a flac -disposition:0 default -disposition:1 0 "
           "-metadata:s:0 title=placeholder -write_crc32 0 off.mka")
    replace_element("off.mka", b"\x53\x6e\x8bplaceholder", b"\xb9\x81\0")
    assert tones(scrub("off.mka")[0]["copy"]) == {"high"}


def tracks__the_user_chooses_where_it_is_unclear() -> None:
    ffmpeg(f"{BLUE} {LOW} {HIGH} {EACH} -map 2 -c:a aac -disposition:a default both.mov")
    ffmpeg("-i both.mov -map 0 -c copy both.ts")
    for one in scrub("both.mov both.ts", code=2):
        assert "--sound NUMBER" in one["why_not"]
        assert one["why_not"].endswith("1 (aac, 1 ch), 2 (aac, 1 ch)")
    assert tones(scrub("both.ts --sound 2")[0]["copy"]) == {"high"}
    assert "no track" in scrub("both.mov --sound 3", code=2)[0]["why_not"]


def tracks__no_copy_is_silent_without_a_warning() -> None:
    ffmpeg(f"{BLUE} {LOW} muted.mov")
    data = bytearray(read("muted.mov"))
    data[data.rindex(b"tkhd") + 7] &= ~1
    write("muted.mov", data)
    assert "switched off" in scrub("muted.mov", code=2)[0]["why_not"]
    done = subprocess.run([SAFELIGHT, "scrub", "muted.mov", "--sound", "none", "--out", "silent"],
                          capture_output=True, text=True, check=True)
    assert "has no sound" in done.stderr and b"mp4a" not in read("silent/1.mp4")


def tracks__cover_art_is_left_out() -> None:
    ffmpeg(f"{RED} -frames:v 1 cover.png")
    ffmpeg(f"-i cover.png {HIGH} {EACH} -c:v copy -disposition:v attached_pic song.m4a")
    one, = scrub("song.m4a")
    assert one["kind"] == "sound" and one["notes"] == ["the file's cover picture is not copied"]


def edits__what_is_cut_stays_out() -> None:
    edits = [(1, 1), (3, 1)]
    ffmpeg("-f lavfi -i color=red:s=64x48:d=6:r=5 -g 3 -bf 0 -vf "
           "\"drawbox=c=blue:t=fill:enable='between(t,1,1.9)+between(t,3,3.9)'\" cut.mov")
    set_edits("cut.mov", edits)
    for name, codec in (("aac.mov", "aac"), ("pcm.mov", "pcm_s16le")):
        ffmpeg("-f lavfi -i \"aevalsrc='sin(2*PI*t*if(between(t,1,2)+between(t,3,4),2000,300))/8'"
               f":d=6:s=48000\" -c:a {codec} {name}")
        set_edits(name, edits)
    film, *sounds = scrub("cut.mov aac.mov pcm.mov")
    assert film["frames"] == 10 and is_blue(film["copy"])
    assert [tones(one["copy"]) for one in sounds] == [{"high"}] * 2


def edits__that_ffmpeg_ignores_are_refused() -> None:
    ffmpeg("-f lavfi -i sine=d=3:r=8000 -movflags empty_moov+default_base_moof fragments.mp4")
    set_edits("fragments.mp4", [(1, 1)])
    write("chapters.txt", b";FFMETADATA1\n[CHAPTER]\nTIMEBASE=1/10\nSTART=2\nEND=4\n")
    ffmpeg(f"{RED} -i chapters.txt -write_crc32 0 ordered.mkv")
    write("ordered.mkv", read("ordered.mkv").replace(b"\x45\xdb\x81\1", b"\x45\xdd\x81\1"))
    assert all("edit list" in one["why_not"] for one in scrub("fragments.mp4 ordered.mkv", code=2))


def crops__are_applied() -> None:
    ffmpeg(f"{CORNER} -qp 0 -metadata:s:0 title=a-placeholder-of-some-length plain.mov")
    ffmpeg("-i plain.mov -c copy -metadata:s:v rotate=90 turned.mov")
    add_box("turned.mov", "moov trak mdia minf stbl stsd avc1",
            struct.pack(">I4s8i", 40, b"clap", 32, 1, 16, 1, 16, 1, -16, 1))
    ffmpeg("-i plain.mov -c copy -bsf:v h264_metadata=crop_left=32:crop_bottom=32 codec.mp4")
    ffmpeg("-i plain.mov -c copy -write_crc32 0 -metadata:s:0 title=placeholder crop.mkv")
    data = read("crop.mkv").replace(b"\x53\x6e\x8bplaceholder", b"\xec\x84\0\0\0\0", 1)
    at = data.index(b"\xb0\x81\x40\xba\x81\x30")  # width and height, which open the Video element
    write("crop.mkv", data[:at - 1] + bytes([data[at - 1] + 8]) +
          b"\x54\xcc\x81\x20\x54\xaa\x81\x20" + data[at:])
    copies = [one["copy"] for one in scrub("turned.mov codec.mp4 crop.mkv")]
    assert [frames(copy)[:2] for copy in copies] == [(16, 32), (32, 16), (32, 16)]
    assert all(map(is_blue, copies))


def transparency__hides_what_is_under_it() -> None:
    source = ("-f lavfi -i \"color=s=64x48:d=0.2:r=10,format=gbrap,"
              "geq=r='255*lt(X,32)':g=0:b='255*gte(X,32)':a='if(lt(X,16),0,if(lt(X,32),9,255))'\"")
    ffmpeg(f"{source} -c:v prores_ks -pix_fmt yuva444p10le alpha.mov -c:v libvpx-vp9 "
           "-pix_fmt yuva420p alpha.webm -frames:v 1 -pix_fmt rgba64be alpha.png -frames:v 1 "
           "-pix_fmt rgba alpha.tif -frames:v 1 -c:v libwebp -pix_fmt yuva420p alpha.webp")
    ffmpeg(f"{source} -frames:v 1 -pix_fmt rgb24 keyed.png")
    add_chunk("keyed.png", b"tRNS", struct.pack(">HHH", 255, 0, 0))
    for one in scrub("alpha.mov alpha.webm alpha.png alpha.tif alpha.webp keyed.png"):
        pixels = frames(one["copy"])[2]
        assert max(max(pixel) for at, pixel in enumerate(pixels) if at % 64 < 24) < 5, one
        assert pixels[60][2] > 200, one


def transparency__that_ffmpeg_drops_is_refused() -> None:
    ffmpeg(f"{RED} -c:v libx265 -x265-params log-level=none -tag:v hvc1 layer.mov")
    add_box("layer.mov", "moov trak mdia minf stbl stsd hvc1",
            struct.pack(">I4sI", 12, b"almo", 256))
    assert "transparency" in scrub("layer.mov", code=2)[0]["why_not"]


def pictures__are_upright() -> None:
    corners = {2: (64, 0, 0), 3: (64, 0, -1), 4: (64, -1, -1), 5: (48, 0, -1), 6: (48, -1, -1),
               7: (48, -1, 0), 8: (48, 0, 0)}  # the width, and x and y of the blue corner
    ffmpeg(f"{CORNER} -frames:v 1 plain.png")
    ffmpeg("-i plain.png -c:v libwebp plain.webp")
    for orientation in corners:
        add_chunk(shutil.copy("plain.png", f"{orientation}.png"), b"eXIf", exif(orientation))
    body = (b"WEBPVP8X" + struct.pack("<II", 10, 8) + b"\x3f\0\0\x2f\0\0" +
            read("plain.webp")[12:] + b"EXIF" + struct.pack("<I", len(exif(6))) + exif(6))
    write("6.webp", b"RIFF" + struct.pack("<I", len(body)) + body)
    write_tiff("8.tif", [{274: 8}, {254: 1}])  # a preview is not a page
    tiff, *others = scrub("8.tif 6.webp " + " ".join(f"{number}.png" for number in corners))
    assert frames(tiff["copy"]) == (1, 2, [(255, 255, 255), (0, 0, 0)])
    for one in others:
        width, height, pixels = frames(one["copy"])
        wanted, x, y = corners[int(one["file"][0])]
        assert width == wanted and pixels[y % height * width + x % width][2] > 200, one


def pictures__with_more_than_one_image_are_refused() -> None:
    write_tiff("pages.tif", [{}, {}])
    write_tiff("raw.tif", [{254: 1}])
    ffmpeg(f"{RED} -f apng moving.png moving.gif -c:v libwebp_anim -vf noise=alls=90:allf=t "
           "moving.webp")
    refused = scrub("pages.tif raw.tif moving.png moving.webp moving.gif", code=2)
    for one, reason in zip(refused, ("several pages", "raw", "animation", "animation", "JPEG")):
        assert reason in one["why_not"], one


def heic__only_the_primary_image_is_copied() -> None:
    if not shutil.which("heif-enc"):
        raise Skip("no libheif-examples here")
    ffmpeg("-f lavfi -i color=red:s=64x64 -frames:v 1 red.png -frames:v 1 -vf "
           "drawbox=c=blue:t=fill blue.png -frames:v 1 -vf format=rgba,lut=a=0 clear.png")
    for args in ("red.png blue.png -o two.heic", "clear.png -o clear.heic"):
        subprocess.run(["heif-enc", *args.split()], check=True, capture_output=True)
    info = subprocess.run(["heif-info", "two.heic"], check=True, capture_output=True).stdout
    data = bytearray(read("two.heic"))
    struct.pack_into(">H", data, data.index(b"pitm") + 8,
                     int(info.rpartition(b"(id=")[2].partition(b")")[0]))
    write("two.heic", data)
    write("half.heic", read("clear.heic")[:-60])
    two, clear, half = scrub("two.heic clear.heic half.heic", code=2)
    assert two["name"] == "1.jpg" and is_blue(two["copy"]) and "primary" in two["notes"][0]
    assert max(max(pixel) for pixel in frames(clear["copy"])[2]) < 5
    assert "cannot read" in half["why_not"]


def heic__says_what_to_install() -> None:
    write("phone.heic", b"\0\0\0\x18ftypheic\0\0\0\0mif1heic")
    program = shutil.which("heif-convert", path="/usr/bin")
    without = ["bwrap", "--dev-bind", "/", "/", "--ro-bind", "/dev/null", str(program)]
    one, = scrub("phone.heic", code=2, within=without if program else ())
    assert "apt install libheif-examples" in one["why_not"]


def export__names_what_it_leaves_out() -> None:
    def safelight(args: str) -> subprocess.CompletedProcess[str]:
        done = subprocess.run([SAFELIGHT, *args.split()], capture_output=True, text=True,
                              stdin=subprocess.DEVNULL, check=False)
        assert done.returncode == 0, done
        return done

    ffmpeg(f"{LOW} {HIGH} {EACH} -disposition:a default unclear.m4a "
           f"{EACH} -disposition:0 0 -disposition:1 default disguised.m4a")
    write("text.txt", b"They came at night.")
    write("summary.txt", b"A visit.")
    keepers = (f"--keeper {name}={os.path.abspath(tempfile.mkdtemp(dir='.'))},device={name}"
               for name in ("one", "two"))
    safelight(f"init case {' '.join(keepers)} --need 1 --no-passphrase --locker notes")
    safelight("testimony add text.txt unclear.m4a disguised.m4a")
    told, = json.loads(safelight("--json testimony list").stdout)["told"]
    safelight(f"testimony sort {told['id']} --date 2020-01-01 --act threat-family --who A "
              "--heard self --summary summary.txt --may fund,files")
    warnings = " ".join(safelight("testimony export --for fund --files --out fund").stderr.split())
    assert re.search(r"'1.m4a' of testimony \w+ is not exported.*which sound track",
                     warnings), warnings
    assert re.search(r"'2.m4a' of testimony \w+: only sound track 2", warnings), warnings
    assert [tones(copy) for copy in pathlib.Path("fund").rglob("*.m4a")] == [{"high"}]


def main() -> int:
    cases = [case for name, case in globals().items() if "__" in name.strip("_")
             and name.startswith(tuple(sys.argv[2:]) or "")]
    failed = 0
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        os.environ.update(SAFELIGHT_HOME=f"{folder}/home", LC_ALL="C")
        tried = subprocess.run([SAFELIGHT, "scrub", "missing", "--out", "none"],
                               capture_output=True, text=True, check=False)
        for number, case in enumerate(cases, 1):
            try:
                if "cannot make copies on this machine" in tried.stderr:
                    raise Skip("no ffmpeg or no sandbox here")
                case()
                print(f"ok {number} - {case.__name__}")
            except Skip as why:
                print(f"ok {number} - {case.__name__} # SKIP {why}")
            except (AssertionError, KeyError, ValueError, subprocess.CalledProcessError):
                failed += 1
                print("# " + traceback.format_exc().replace("\n", "\n# "))
                print(f"not ok {number} - {case.__name__}")
    print(f"1..{len(cases)}")
    return 1 if failed else 0


sys.exit(main())
