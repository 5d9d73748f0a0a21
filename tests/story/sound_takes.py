# SPDX-License-Identifier: GPL-3.0-or-later
"""A recorder's takes, and what must be true of their proxies and WAV files, whoever made them."""
import array
import json
import math
import struct
import subprocess
from pathlib import Path
from typing import NamedTuple
from xml.etree import ElementTree


class Take(NamedTuple):
    name: str
    channels: int
    rate: int
    codec: str
    speed: str = ""  # "": no bext and no iXML
    start: int = 0  # samples since midnight
    timecode: str = ""
    shouts: bool = False  # far above full scale, after the first half second


TAKES = [
    Take("poly.WAV", 10, 48000, "s24le", "25/1", 36000 * 48000 + 5000, "10:00:00:02"),
    Take("float.WAV", 2, 96000, "f32le", "30000/1001DF", 3600 * 96000, "01:00:00;00", shouts=True),
    Take("rf64.wav", 3, 48000, "s16le", "24000/1001", 3600 * 48048, "01:00:00:00"),
    Take("plain.wav", 1, 44100, "s24le"),
    Take("memo.flac", 2, 44100, "s24le"),
]


def ffmpeg(*args, given=None):
    return subprocess.run(["ffmpeg", "-v", "error", *args], input=given or b"", check=True,
                          stdout=subprocess.PIPE).stdout


def probe(file):
    return json.loads(subprocess.check_output(
        ["ffprobe", "-v", "error", "-show_streams", "-show_format", "-of", "json", file]))


def chunk(name, body, size=None):
    return name + struct.pack("<I", size or len(body)) + body + bytes(len(body) % 2)


def chunks(data):
    while data:
        name, size = struct.unpack_from("<4sI", data)
        yield name, data[8:8 + size]
        data = data[8 + size + size % 2:]


def metadata(take):
    """The bodies of bext and iXML. One has an odd length."""
    bext = b"sSCENE=47C\r\n".ljust(338, b"\0") + struct.pack("<QH", take.start, 1) + bytes(255)
    flag = "DF" if take.speed.endswith("DF") else "NDF"
    ixml = (f"<BWFXML><SPEED><TIMECODE_RATE>{take.speed.rstrip('DF')}</TIMECODE_RATE>"
            f"<TIMECODE_FLAG>{flag}</TIMECODE_FLAG></SPEED></BWFXML>").encode()
    return {b"bext": bext, b"iXML": ixml} if take.speed else {}


def record(take, folder):
    """Each channel has a short tone at a time of its own."""
    count = take.rate * 9 // 10 + 1
    samples = array.array("f", bytes(4 * count * take.channels))
    for channel in range(take.channels):
        middle = take.rate * (channel + 2) // 14
        for i in range(-take.rate // 50, take.rate // 50):
            time = i / take.rate
            samples[(middle + i) * take.channels + channel] = (
                math.cos(2 * math.pi * 700 * time) * math.exp(-(time / 0.005) ** 2) / 2)
    for i in range(count * 6 // 10, count) if take.shouts else ():
        samples[i * take.channels] = 8 * math.sin(2 * math.pi * 700 * i / take.rate)
    source = f"-f f32le -ar {take.rate} -ac {take.channels} -i -".split()
    folder.mkdir(parents=True, exist_ok=True)
    if take.name.endswith(".flac"):
        ffmpeg(*source, folder / take.name, given=samples.tobytes())
        return
    data = ffmpeg(*source, "-f", take.codec, "-", given=samples.tobytes())
    bits = int(take.codec[1:3])
    block, long = take.channels * bits // 8, 0xffffffff if "rf64" in take.name else None
    form = struct.pack("<HHIIHH", 3 if bits == 32 else 1, take.channels, take.rate,
                       take.rate * block, block, bits)
    body = chunk(b"fmt ", form) + chunk(b"data", data, long)
    body += b"".join(chunk(*one) for one in metadata(take).items())
    if long:
        body = chunk(b"ds64", struct.pack("<QQQI", len(body) + 40, len(data), count, 0)) + body
    (folder / take.name).write_bytes(chunk(b"RF64" if long else b"RIFF", b"WAVE" + body, long))


def measure(file, take):
    """For each channel: its samples, and the time in milliseconds and the peak of its tone."""
    samples = array.array("f", ffmpeg("-i", file, "-f", "f32le", "-"))
    for channel in range(take.channels):
        one = samples[channel::take.channels]
        tone = one[:take.rate * 4 // 10] if take.shouts else one
        middle = sum(i * x * x for i, x in enumerate(tone)) / sum(x * x for x in tone)
        yield one, 1000 * middle / take.rate, max(tone)


def boxes(data, *path):
    """The bodies of all MP4 boxes at this path."""
    while data:
        size, kind = struct.unpack_from(">I4s", data)
        if kind == path[0]:
            yield from boxes(data[8:size], *path[1:]) if path[1:] else [data[8:size]]
        data = data[size:]


def all_tracks_play(file):
    heads = [next(boxes(track, b"tkhd")) for track in boxes(file.read_bytes(), b"moov", b"trak")
             if next(boxes(track, b"mdia", b"hdlr"))[8:12] == b"soun"]
    return heads and all(head[3] & 1 and head[34:36] == b"\0\0" for head in heads)


def check(take, card, out):
    """Returns how far the WAV file is from the original, in milliseconds."""
    proxy = out / "Proxy" / Path(take.name).with_suffix(".m4a")
    wav = proxy.with_suffix(".WAV")
    assert all_tracks_play(proxy), take
    found = [one["tags"]["timecode"] for one in probe(proxy)["streams"]
             if one["codec_tag_string"] == "tmcd"]
    assert found == [take.timecode] * bool(take.timecode), (take, found)
    facts, distance, made = probe(wav), 0, dict(chunks(wav.read_bytes()[12:]))
    assert made[b"bext"] + made[b"iXML"] in proxy.read_bytes(), take
    assert made[b"bext"][:602] == metadata(take).get(b"bext", bytes(602))[:602], take
    assert "proxy" in facts["format"]["tags"]["coding_history"], facts
    ixml = ElementTree.fromstring(made[b"iXML"])
    assert "proxy" in ixml.findtext("NOTE"), take
    assert ixml.findtext("SPEED/TIMECODE_RATE", "") == take.speed.rstrip("DF"), take
    assert [facts["streams"][0][key] for key in ("codec_name", "channels", "sample_rate")] == \
        ["pcm_" + take.codec, take.channels, str(take.rate)], (take, facts)
    assert int(facts["format"].get("tags", {}).get("time_reference", 0)) == take.start, facts
    assert struct.unpack_from("<I", wav.read_bytes(), 4)[0] + 8 == wav.stat().st_size
    for original, copy in zip(measure(card / take.name, take), measure(wav, take)):
        slack = take.rate / 1000 if "flac" in take.name else 0
        assert abs(len(original[0]) - len(copy[0])) <= slack, take
        distance = max(distance, abs(original[1] - copy[1]))
        assert abs(copy[2] / original[2] - 1) < 0.15, (take, copy[2])
        if max(original[0]) > 1:  # A sine's mean square is 0.5 of its peak's; clipped, nearly 1.
            shout = copy[0][take.rate * 7 // 10:take.rate * 8 // 10]
            assert 0.3 < sum(x * x for x in shout) / len(shout) / max(shout) ** 2 < 0.55, take
    assert distance < 1, (take, distance)
    return distance
