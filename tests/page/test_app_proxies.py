#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`offload --shrink` in the app: Chromium makes the proxies, the native program restores them, and
ffprobe judges them (docs/reference/parcels.md, docs/security/threat-model.md)."""
import array
import contextlib
import json
import pathlib
import shlex
import shutil
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "story"))
import app  # noqa: E402
import sound_takes  # noqa: E402
from app_production import KEEPERS, Tap, World  # noqa: E402
from short_form import chosen_cases  # noqa: E402

H264 = "-c:v libx264 -preset ultrafast -bf 2"
SECRET = "Hidden-Valley"


def picture(size="320x180", rate="25", seconds=1, more=""):
    return f"-f lavfi -i testsrc2={size}:r={rate}:d={seconds}{more}"


def sound(channels=2, rate=48000, seconds=1):
    """The tone of channel n begins after (n + 1) / 10 seconds."""
    tones = "|".join(f"gte(t\\,{(n + 1) / 10})*cos(2*PI*500*t)/2" for n in range(channels))
    return f"-f lavfi -i 'aevalsrc={tones}:s={rate}:d={seconds}'"


def ffmpeg(args, file):
    file.parent.mkdir(parents=True, exist_ok=True)
    subprocess.run(["ffmpeg", "-v", "error", *shlex.split(args), file], check=True)
    return file


class Probed:
    def __init__(self, file):
        done = subprocess.run(["ffprobe", "-v", "error", "-count_frames", "-show_streams",
                               "-show_format", "-of", "json", file],
                              capture_output=True, check=True)
        assert not done.stderr, done.stderr
        found = json.loads(done.stdout)
        self.file, self.format, streams = file, found["format"], found["streams"]
        self.video = next((one for one in streams if one["codec_type"] == "video"), {})
        self.frames = int(self.video.get("nb_read_frames", 0))
        self.channels = [one["channels"] for one in streams if "channels" in one]
        self.tags = {name: value for one in [*streams, self.format]
                     for name, value in one.get("tags", {}).items()}

    def tones_begin(self):
        """In hundredths of a second, for each channel."""
        count = sum(self.channels)
        merge = ["-filter_complex", f"amerge={len(self.channels)}"] * (len(self.channels) > 1)
        samples = array.array("f", subprocess.check_output(
            ["ffmpeg", "-v", "error", "-i", self.file, *merge, "-f", "f32le", "-"]))
        return [round(next(i for i, one in enumerate(samples[n::count]) if abs(one) > 0.3) / 480)
                for n in range(count)]


class Card:
    def __init__(self, page, world, roll):
        self.page, self.world, self.roll, self.top = page, world, roll, world.top / roll

    def add(self, name, args):
        return ffmpeg(args, self.top / name)

    def start(self, *more):
        return self.page.start(
            *"--json --progress=json --home /media/stick/state offload --shrink".split(),
            self.page.give_listing(self.top), "--kit=/media/stick/kit", "--to=camera",
            "--roll", self.roll, *more)

    def finish(self, running):
        """Returns the reasons for missing proxies, by clip."""
        result = running.finish()
        assert result.exit == 7, result  # Only the guided offload gives a better verdict.
        self.report = result.json["proxies"]
        assert not self.scratch_files()
        return {one["path"]: one["text"] for one in self.report["without"]}

    def unsupported(self):
        estimate = self.start("--dry-run").finish().json["shrink"]
        return [one["path"] for one in estimate.get("unsupported", [])]

    def scratch_files(self):
        return list((self.world.top / "stick").rglob("scratch-part-*"))

    def restored(self):
        out = self.world.top / "out" / self.roll
        self.world.native("restore", f"camera/{self.roll}-proxies", out)
        return {file.stem: Probed(file) for file in out.rglob("*")
                if file.suffix.lower() in (".mp4", ".mov", ".m4a")}


@contextlib.contextmanager
def changed_workers(page, converter, engine=""):
    """Runs these scripts in each new worker before its own."""
    def reload():
        page.open(app.PAGE)
        page.set_online(False)
        for folder in page.disks:
            page.give(folder)

    reload()
    page.run(f"""window.Blob = class extends Blob {{ constructor([text], options) {{
        super([typeof text === "string" ? {json.dumps(engine)} : {json.dumps(converter)}, text],
              options); }} }}; true""")
    try:
        yield
    finally:
        reload()


def proxies_lead_back_to_their_originals(page, world):
    card = Card(page, world, "A001")
    card.add("drop.MOV", f"{picture('1280x720', '30000/1001')} {sound()} {H264} -c:a pcm_s24le "
             f"-timecode '01:02:03;04' -metadata:s:v reel_name=R7 -metadata title={SECRET} "
             "-metadata location=+35.7+051.4/ -metadata creation_time=2026-01-02T03:04:05Z")
    whole = ffmpeg(f"{picture()} {sound(1, 44100)} -map 0 -map 1 -map 1 {H264} "
                   "-movflags faststart", world.top / "whole.mp4")
    card.add("phone.mp4", f"-i {whole} -map 0 -c copy -metadata:s:v rotate=90")
    card.add("take.WAV", f"{sound(4, 96000)} -c:a pcm_f32le -write_bext 1 "
             "-metadata time_reference=4608000000")
    card.add("prores.mov", f"{picture()} -c:v prores")
    card.add("avchd.MTS", f"{picture()} {sound()} {H264} -c:a ac3 -mpegts_m2ts_mode 1")
    (card.top / "cut.mp4").write_bytes(whole.read_bytes()[:-9000])
    assert card.unsupported() == ["avchd.MTS", "prores.mov"]
    without = card.finish(card.start())
    assert sorted(without) == ["avchd.MTS", "cut.mp4", "prores.mov"], without
    assert "the sound" in without["avchd.MTS"] and "the video" in without["prores.mov"], without
    proxies = card.restored()
    assert sorted(proxies) == ["drop", "phone", "take"], proxies
    drop, phone, take = proxies["drop"], proxies["phone"], proxies["take"]
    assert [drop.video[key] for key in ("codec_name", "width", "height", "avg_frame_rate")] == \
        ["h264", 960, 540, "30000/1001"], drop.video
    assert (drop.frames, drop.channels, drop.tones_begin()) == (30, [2], [10, 20])
    assert (drop.video["tags"]["timecode"], drop.tags["reel_name"]) == ("01:02:03;04", "R7")
    assert not {"location", "creation_time"} & set(drop.tags), drop.tags
    assert SECRET.encode() not in drop.file.read_bytes()
    assert (phone.frames, phone.channels, phone.tones_begin()) == (25, [1, 1], [10, 10])
    assert sound_takes.all_tracks_play(phone.file)
    assert phone.video["side_data_list"][0]["rotation"] == 90 and "timecode" not in phone.tags
    assert (take.channels, take.tones_begin()) == ([1] * 4, [10, 20, 30, 40])
    assert take.tags["time_reference"] == "2304000000", take.tags
    world.give(page, *KEEPERS)
    assert world.restore(page, "A001-proxies", "/media/out/saved").finish().exit == 0
    assert Probed(world.top / "out/saved/Proxy/take.WAV").tags["time_reference"] == "4608000000"
    assert not [url for url in page.requests if not url.startswith(("file:", "blob:", "data:"))]


def sound_stays_in_sync_with_each_maker_and_saver(page, world):
    card = Card(page, world, "S001")
    for take in sound_takes.TAKES:
        sound_takes.record(take, card.top)
    assert not card.finish(card.start()), card.report
    other = shutil.copytree(card.top, world.top / "S002")
    (other / "other.txt").write_text("another card")
    world.native("offload", other, "--to=camera", "--roll=S002", "--shrink", codes=(0, 7))
    card.restored()
    world.give(page, *KEEPERS)
    for roll in "S001", "S002", "S002":
        result = world.restore(page, f"{roll}-proxies", f"/media/out/app-{roll}").finish()
        assert result.exit == 0 and "without-wav" not in str(result), result
    for out in "S001", "app-S001", "app-S002":
        print("#", out, [round(sound_takes.check(take, card.top, world.top / "out" / out), 3)
                         for take in sound_takes.TAKES], "ms")


def a_cameras_proxy_gets_the_timecode_of_its_original(page, world):
    card = Card(page, world, "A002")
    originals = {"C0001.MP4": "-c:v libx265 -x265-params log-level=none",
                 "C0002.MOV": "-c:v prores", "C0003.MXF": "", "C0004.MP4": "-c:v mpeg4"}
    for name, codec in originals.items():
        file = card.add(f"PRIVATE/M4ROOT/CLIP/{name}",
                        f"{picture()} {sound()} {codec} -timecode 10:00:00:07")
        card.add(f"PRIVATE/M4ROOT/SUB/{name[:5]}S03.MP4", f"{picture()} {sound()} {H264}")
    sony = bytearray(file.read_bytes().replace(b"tmcd", b"rtmd"))
    sample = sony.index(b"mdat") + 4
    sony[sample + 13:sample + 18] = [10, 0, 0, 0, 7]
    file.write_bytes(sony)
    assert not card.unsupported()
    assert not card.finish(card.start()) and not card.report["incomplete"], card.report
    found = {name: (one.frames, one.tags.get("timecode")) for name, one in card.restored().items()}
    assert found == {name[:5]: (25, "10:00:00:07") for name in originals}, found


def unusual_clips_keep_their_frames(page, world):
    card, both = Card(page, world, "A003"), f"{picture(seconds=3)} {sound(seconds=3)} {H264}"
    source = card.add("deep.mov", f"{both} -pix_fmt yuv422p10le")
    card.add("trimmed.mov", f"-ss 0.5 -i {source} -t 1 -c copy")
    card.add("varying.mp4", f"{both} -vf 'select=mod(n\\,7)' -fps_mode vfr")
    card.add("fields.mp4", f"{both} -flags +ildct+ilme")
    card.add("open.mp4", f"{both} -x264-params open-gop=1:keyint=11")
    card.add("stream.MTS", f"{both} -c:a aac -f mpegts")
    card.add("recorder.mkv", f"{both} -c:a flac")
    card.add("fragments.mp4", f"{both} -movflags frag_keyframe+empty_moov")
    card.add("late.mov", f"{picture(seconds=3)} -itsoffset 1 {sound()} {H264} -c:a pcm_s16le")
    card.add("fast.mov", f"{picture('1280x720', '240', 0.2)} {H264} -timecode 01:00:00:200")
    card.add("single.mp4", f"{picture()} {H264} -frames 1")
    card.add("six.mov", f"{picture()} {sound(6)} {H264} -c:a pcm_s24be")
    assert not card.finish(card.start()), card.report
    proxies = card.restored()
    for file in card.top.iterdir():
        original, proxy = Probed(file), proxies[file.stem]
        facts = [(one.frames, sum(one.channels), one.tags.get("timecode"))
                 for one in (original, proxy)]
        assert facts[0] == facts[1], (file, facts)
    assert proxies["late"].tones_begin() == [110, 120]
    assert proxies["stream"].tones_begin() == [10, 20]
    assert proxies["six"].tones_begin() == [10, 20, 30, 40, 50, 60]


def what_would_lose_something_is_named(page, world):
    card = Card(page, world, "A004")
    card.add("alone.MXF", f"{picture()} {sound()}")
    card.add("pcm.MTS", f"{picture()} {sound()} {H264} -c:a pcm_bluray -mpegts_m2ts_mode 1")
    card.add("second.mov", f"{picture()} {sound()} -map 0 -map 1 -map 1 {H264} -c:a:1 adpcm_ima_qt")
    card.add("lenses.360", f"{picture()} -map 0 -map 0 {H264} -f mp4")
    for name, flags in ("no-index.mp4", ""), ("silent.mp4", "-movflags faststart"):
        file = card.add(name, f"{picture()} {H264} {flags}")
        file.write_bytes(file.read_bytes()[:-9000])
    (card.top / "junk.mp4").write_bytes(b"junk" * 999)
    named = set(card.finish(card.start()))
    assert named == {file.name for file in card.top.iterdir()} - {"lenses.360"}, card.report
    assert [(one["path"], one["text_message"]["kind"]) for one in card.report["incomplete"]] \
        == [("lenses.360", "proxy-lacks-lens")], card.report


def the_estimate_asks_once_about_each_format(page, world):
    """The bit rates differ within a format. A damaged clip says nothing about the others."""
    card, both = Card(page, world, "A013"), f"{picture()} {sound()}"
    for name, args in {"C1.MP4": H264, "C2.MP4": f"{H264} -crf 40 -b:a 50k", "C3.MP4": "-c:v mpeg4",
                       "C4.MP4": f"{H264} -c:a ac3", "C5.MP4": f"{H264} -pix_fmt yuv422p10le",
                       "1.MTS": f"{H264} -c:a aac", "2.MTS": f"{H264} -c:a ac3"}.items():
        card.add(name, f"{both} {args}")
    for number in range(100):
        shutil.copy(card.top / "C1.MP4", card.top / f"C1-{number}.MP4")
    for name in "C0.MP4", "raw.braw", "sony.MXF":
        (card.top / name).write_bytes(b"junk" * 999)
    with changed_workers(page, """const supports = VideoDecoder.isConfigSupported;
            VideoDecoder.isConfigSupported = async (config) =>
                /^avc1.7a/.test(config.codec) ? {} : supports.call(VideoDecoder, config);"""):
        page.run("""window.started = 0; window.Worker = class extends Worker {
            constructor(...values) { super(...values); started++; } }; true""")
        assert card.unsupported() == ["2.MTS", "C3.MP4", "C4.MP4", "C5.MP4", "raw.braw", "sony.MXF"]
        assert page.run("started") <= 1 + 6 + 2  # the engine, the formats, the samples


def grain_does_not_break_the_bit_rate(page, world):
    card = Card(page, world, "A005")
    second = ffmpeg(f"{picture('960x540', more=',noise=alls=40:allf=t')} {H264} -crf 30",
                    world.top / "grain.mp4")
    card.add("grain.mp4", f"-stream_loop 19 -i {second} {sound(seconds=20)} -c:v copy")
    assert not card.finish(card.start())
    proxy = card.restored()["grain"]
    assert proxy.frames == 500 and int(proxy.format["bit_rate"]) < 8 * 1.2e9 / 7920, proxy.format


def long_card(page, world, roll):
    """Returns when a part of its proxy is on the key's disk."""
    card = Card(page, world, roll)
    card.add("long.wav", "-f lavfi -i anoisesrc=d=600 -ac 2 -c:a pcm_u8")
    running = card.start()
    while not any(file.name[-1] == "2" for file in card.scratch_files()):
        assert not page.run(f"{running.name}.ended"), running.finish()
        time.sleep(0.05)
    return card, running


def a_long_proxy_waits_encrypted_on_the_disk(page, world):
    card, running = long_card(page, world, "A006")
    running.kill()
    part = min(card.scratch_files()).read_bytes()
    assert len(part) > 1e6 and b"\0\0\0\x10mfhd" not in part
    assert not card.finish(card.start())
    proxy = card.restored()["long"]
    assert abs(float(proxy.format["duration"]) - 600) < 0.05
    piece = proxy.file.read_bytes()[3000000:3000032]
    for folder in page.profile, *page.disks:
        for file in pathlib.Path(folder).rglob("*"):
            with contextlib.suppress(OSError):
                assert not file.is_file() or piece not in file.read_bytes(), file


def a_full_key_disk_leaves_the_proxy_in_memory(page, world):
    card = Card(page, world, "A011")
    card.add("long.wav", "-f lavfi -i anoisesrc=d=500 -ac 2 -c:a pcm_u8")
    with changed_workers(page, "", """const { createWritable } = FileSystemFileHandle.prototype;
            FileSystemFileHandle.prototype.createWritable = async function (how) {
                if (this.name === "scratch-part-2")
                    throw new DOMException("", "QuotaExceededError");
                return createWritable.call(this, how); };"""):
        assert not card.finish(card.start())
    assert int(card.restored()["long"].format["size"]) > 4.6e6


def a_removed_card_ends_the_work(page, world):
    card, running = long_card(page, world, "A007")
    card.top.rename(world.top / "pulled")
    without = card.finish(running)
    assert card.report["stopped"] and "removed" in without["long.wav"], card.report


def a_hung_decoder_can_be_stopped_and_fails_only_its_clip(page, world):
    card = Card(page, world, "A008")
    card.add("hangs.mp4", f"{picture()} {H264}")
    card.add("take.wav", sound())
    hang = """VideoDecoder.prototype.decode = () => {
        new BroadcastChannel("test").postMessage(0); for (;;); };"""
    with changed_workers(page, hang):
        page.run("(window.test = new BroadcastChannel('test')).onmessage = () => test = 0; true")
        running = card.start()
        page.wait(f"test === 0 || {running.name}.ended")
        running.stop()
        assert "progress" not in card.finish(running)["hangs.mp4"] and card.report["stopped"]
    hurry = "const wait = setTimeout; setTimeout = (then, ms) => wait(then, ms === 200 ? 30 : ms);"
    with changed_workers(page, hang, hurry):
        without = card.finish(card.start())
    assert list(without) == ["hangs.mp4"] and "progress" in without["hangs.mp4"], without


# The width of a clip chooses its fault. Those below 300 have no software decoder, like HEVC.
GRAPHICS_CARD = """const Real = VideoDecoder, supports = Real.isConfigSupported.bind(Real);
    const inCard = (config) => config.hardwareAcceleration !== "prefer-software";
    let isFirstTry;
    const { set } = Object.getOwnPropertyDescriptor(MessagePort.prototype, "onmessage");
    Object.defineProperty(MessagePort.prototype, "onmessage", { set(take) {
        set.call(this, (event) => {
            isFirstTry ??= !event.data.job.isSecondTry; take(event); }); } });
    self.VideoDecoder = class extends Real {
        static async isConfigSupported(config) {
            return config.codedWidth < 300 && !inCard(config) ? {} : supports(config); }
        constructor(calls) { super(calls); Object.assign(this, { calls, count: 0 }); }
        configure(config) {
            this.fault = inCard(config) ? config.codedWidth : config.codedWidth < 300 && 256;
            super.configure(config); }
        decode(chunk) {
            if (!this.fault || ++this.count < 120 || (this.fault === 288 && !isFirstTry))
                return super.decode(chunk);
            if (this.fault === 352) // It silently loses the last frames.
                return;
            this.close();
            this.calls.error(new DOMException("", "EncodingError")); } };"""


def a_failing_graphics_card_costs_one_more_try(page, world):
    card = Card(page, world, "A012")
    for name, width in ("fails", 320), ("drops", 352), ("hevc-once", 288), ("hevc-always", 256):
        card.add(f"{name}.mp4", f"{picture(f'{width}x64', seconds=5)} {sound(seconds=5)} {H264}")
    with changed_workers(page, GRAPHICS_CARD):
        without = card.finish(card.start())
    assert list(without) == ["hevc-always.mp4"], without
    assert "graphics card" in without["hevc-always.mp4"], without
    found = {name: (one.frames, one.tones_begin()) for name, one in card.restored().items()}
    assert found == dict.fromkeys(["fails", "drops", "hevc-once"], (125, [10, 20])), found


def an_older_encoder_gets_ten_bits_through_a_canvas(page, world):
    card = Card(page, world, "A009")
    card.add("deep.mov", f"{picture()} {H264} -pix_fmt yuv422p10le")
    with changed_workers(page, """const { encode } = VideoEncoder.prototype;
            VideoEncoder.prototype.encode = function (frame, options) {
                encode.call(this, /P10/.test(frame.format) ? null : frame, options); };"""):
        assert not card.finish(card.start())
    assert card.restored()["deep"].frames == 25


def the_estimate_knows_the_encoder_and_a_missing_library(page, world):
    """Windows encodes AAC at 96 kbit/s or more, so eight mono tracks take 768 kbit/s."""
    card = Card(page, world, "A010")
    card.add("clip.mp4", f"{picture()} {sound(8)} {H264} -c:a pcm_s16le -f mov")
    with changed_workers(page, """AudioEncoder.isConfigSupported =
            async ({ bitrate }) => ({ supported: bitrate >= 96000 });"""):
        estimate = card.start("--dry-run").finish().json["shrink"]
        assert estimate["available"] and estimate["bytes"] // 1000 == (900 + 768) // 8, estimate
        page.run("part('converter-worker').remove()")
        assert not card.start("--dry-run").finish().json["shrink"]["available"]
        assert "mediabunny" in card.finish(card.start())["clip.mp4"]


CASES = [proxies_lead_back_to_their_originals, a_cameras_proxy_gets_the_timecode_of_its_original,
         sound_stays_in_sync_with_each_maker_and_saver,
         unusual_clips_keep_their_frames, what_would_lose_something_is_named,
         the_estimate_asks_once_about_each_format,
         grain_does_not_break_the_bit_rate, a_long_proxy_waits_encrypted_on_the_disk,
         a_full_key_disk_leaves_the_proxy_in_memory,
         a_removed_card_ends_the_work, a_hung_decoder_can_be_stopped_and_fails_only_its_clip,
         a_failing_graphics_card_costs_one_more_try,
         an_older_encoder_gets_ten_bits_through_a_canvas,
         the_estimate_knows_the_encoder_and_a_missing_library]


def main():
    missing = (app.missing() or (not shutil.which("ffmpeg") and "no ffmpeg is here") or
               (b'id="converter-worker"' not in app.PAGE.read_bytes() and "no mediabunny"))
    if missing:
        print("1..0 # SKIP", missing)
        return 0
    tap = Tap("app_proxies")
    with tempfile.TemporaryDirectory() as name, app.App() as page:
        world = World(pathlib.Path(name))
        (world.top / "stick").mkdir()
        world.native("kit", "camera", "--out", "stick/kit", "--new-no-passphrase")
        page.disks = [world.top / disk for disk in (*KEEPERS, "stick")]
        for folder in page.disks:
            page.give(folder)
        tap.run(chosen_cases(CASES, CASES[:1]), page, world)
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
