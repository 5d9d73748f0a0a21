# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes a cut in each format from a list of paths, /cut/ROLL/.../FILE."""
import json
from urllib.parse import quote
from xml.sax.saxutils import escape


def event(number: int, reel: str, name: str = "") -> str:
    """One event of an EDL."""
    track = "A" if name.lower().endswith(".wav") else "V"
    return (f"{number:03}  {reel:8} {track}     C        "
            "00:00:00:00 00:00:01:00 01:00:00:00 01:00:01:00\r\n"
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
