# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes a cut in each format from a list of paths, /cut/ROLL/.../FILE, and clips' headers."""
import json
import struct
from urllib.parse import quote
from xml.sax.saxutils import escape


def event(number: int, reel: str, name: str = "", start: str = "00:00:00:00") -> str:
    """One event of an EDL."""
    track = "A" if name.lower().endswith(".wav") else "V"
    return (f"{number:03}  {reel:8} {track}     C        "
            f"{start} {start[:-2]}20 01:00:00:00 01:00:00:20\r\n"
            + (f"* FROM CLIP NAME: {name}\r\n" if name else ""))


def edl(paths: list[str]) -> str:
    """The reel is the roll."""
    return "TITLE: Night\r\n" + event(1, "BL") + "".join(
        event(n, path.split("/")[2], path.split("/")[-1]) for n, path in enumerate(paths, 2))


def fcp7(paths: list[str]) -> str:
    """Final Cut 7 XML."""
    items = "".join(
        f'<clipitem><name>{escape(path.split("/")[-1])}</name><file id="f{n}">'
        f"<pathurl>file://localhost{quote(path)}</pathurl></file></clipitem>\n"
        for n, path in enumerate(paths))
    return (f'<xmeml version="4"><sequence><media><video><track>{items}</track></video></media>'
            "</sequence></xmeml>")


def fcpxml(paths: list[str]) -> str:
    """FCPXML 1.10."""
    assets = "".join(f'<asset id="r{n}"><media-rep kind="original-media" '
                     f'src="file://{quote(path)}"/></asset>\n' for n, path in enumerate(paths))
    clips = "".join(f'<asset-clip ref="r{n}"/>\n' for n in range(len(paths)))
    return (f'<fcpxml version="1.10"><resources>{assets}</resources><project><sequence><spine>'
            f"<gap/>{clips}</spine></sequence></project></fcpxml>")


def otio(paths: list[str]) -> str:
    """OpenTimelineIO."""
    clips = [{"OTIO_SCHEMA": "Clip.1", "name": path.split("/")[-1],
              "media_reference": {"OTIO_SCHEMA": "ExternalReference.1", "target_url": path}}
             for path in paths]
    track = {"OTIO_SCHEMA": "Track.1", "kind": "Video", "children": clips}
    return json.dumps({"OTIO_SCHEMA": "Timeline.1",
                       "tracks": {"OTIO_SCHEMA": "Stack.1", "children": [track]}})


def mlt(paths: list[str]) -> str:
    """The format of Kdenlive and Shotcut."""
    producers = "".join(f'<producer id="p{n}"><property name="resource">{escape(path)}</property>'
                        "</producer>\n" for n, path in enumerate(paths))
    entries = "".join(f'<entry producer="p{n}"/>\n' for n in range(len(paths)))
    return (f'<mlt>{producers}<playlist id="v">{entries}</playlist>'
            '<tractor id="t"><track producer="v"/></tractor></mlt>')


WRITERS = {"edl": edl, "fcp7": fcp7, "fcpxml": fcpxml, "otio": otio, "mlt": mlt}


def box(kind: str, *parts: bytes) -> bytes:
    """One box of an MP4 file."""
    return struct.pack(">I4s", 8 + sum(map(len, parts)), kind.encode()) + b"".join(parts)


def movie(frame: int, seconds: int = 10, rate: int = 25, drops: bool = False,
          sony: bool = False, picture: bytes = b"") -> bytes:
    """The headers of an MP4 file whose timecode starts at this frame."""
    start = frame // rate
    sample = (bytes(13) + bytes([start // 3600, start // 60 % 60, start % 60, 0, 0]) if sony
              else struct.pack(">I", frame))
    entry = box("rtmd" if sony else "tmcd", bytes(12),
                struct.pack(">IIIBx", drops, rate * 1000, 1000 if rate == 25 else 1001, rate))
    tables = box("stbl", box("stsd", struct.pack(">II", 0, 1), entry),
                 box("stco", struct.pack(">III", 0, 1, 8)))
    return box("mdat", sample, picture) + box(
        "moov", box("mvhd", bytes(12), struct.pack(">II", 1, seconds), bytes(80)),
        box("trak", box("mdia", box("minf", tables))))


def mxf(frame: int) -> bytes:
    """The timecode component of ten seconds at 25 frames."""
    fields = struct.pack(">HHQHHQHHH", 0x202, 8, 250, 0x1501, 8, frame, 0x1502, 2, 25)
    return bytes.fromhex("060e2b34025301010d01010101011400") + bytes([len(fields)]) + fields


def wave(start: int) -> bytes:
    """Ten seconds of a recorder's sound, at 100 samples a second."""
    return (b"RIFF\0\0\0\0WAVEfmt " + struct.pack("<IHHIIHH", 16, 1, 1, 100, 100, 1, 8) + b"bext"
            + struct.pack("<I338xQ4sI", 346, start * 100, b"data", 1000) + bytes(1000))
