# SPDX-License-Identifier: GPL-3.0-or-later
"""What is looked for behind each row of the tables "they seize" (docs/security/threat-model.md),
by the row's own first cell. threat_table.py says how a row is judged. Two lockers were filled, and
one of them was opened: what belongs to the other is called "other".
"""
import contextlib
import dataclasses
import functools
import hashlib
import http.client
import json
import os
import pathlib
import shutil
import ssl
import subprocess
import tempfile
import types
import typing

import canary
import keys
import place

Words = set[str]
SMALL = 1 << 20  # packs are larger, and nothing but `restore` opens them
CLIPS = {"content", "name of a clip", "name of a folder"}
OTHERS = {"other content", "other name of a clip", "other name of a folder", "other name of a roll"}
CARE = {"key: care", "name of a locker", "name of a keeper", "name of a person",
        "the hash of a public text"}
PERSON = {"key: person"}
REASONS = {"reason of a request", "other reason of a request"}  # the other one went by hand, too
LOCKERS = {"key: the locker", "key: the other locker"}


@dataclasses.dataclass
class Row:
    """Phrases of the row's cells, each with what it stands for, and how that is found."""
    look: typing.Callable[["World"], Words]
    gives: dict[str, Words] = dataclasses.field(default_factory=dict)
    denies: dict[str, Words] = dataclasses.field(default_factory=dict)


def named(hits: typing.Iterable[canary.Hit]) -> Words:
    return {("other " if hit.number >= canary.OTHER else "") + canary.KINDS[hit.kind]
            for hit in hits}


def shapes(data: bytes) -> tuple[bytes, ...]:
    """A hash as it may stand in a name or a file."""
    digest = hashlib.sha256(data).digest()
    return digest[:12], digest.hex()[:24].encode(), digest.hex()[:24].upper().encode()


class World:
    """The folder that the story made, and whoever looks through it."""

    def __init__(self, top: pathlib.Path, names: dict[str, str]) -> None:
        self.top, self.room = top, top / "room"
        self.room.mkdir(exist_ok=True)
        self.program, self.names = os.environ["SAFELIGHT"], names
        self.public = [shape for path in (top / "public").glob("*")
                       for shape in shapes(path.read_bytes())]

    # ---- searching ----

    def files(self, where: str) -> list[pathlib.Path]:
        top = self.top / where
        assert top.exists(), top
        return [top] if top.is_file() else place.tree_files(top)

    @functools.lru_cache(maxsize=None)
    def search(self, whose: str | None, *places: str) -> keys.Search:
        """Everything that opens with what stands there and the passphrase of `whose`; None: what
        anybody sees who has neither."""
        words = self.top / f"words-{whose}"
        search = keys.Search(self.program, str(words) if whose and words.exists() else None,
                             self.room)
        for path in (path for where in places for path in self.files(where)):
            search.plain.append(os.fsencode(path.relative_to(self.top / "one")))
            if path.stat().st_size <= SMALL:
                search.take(path.read_bytes())
            else:
                search.plain.append(path.read_bytes())
        if whose:
            search.run()
        return search

    @functools.lru_cache(maxsize=None)
    def read(self, data: bytes) -> Words:
        """What stands in it, in words."""
        known = any(shape in data for shape in self.public)
        return named(canary.find(data)) | ({"the hash of a public text"} if known else set())

    def known(self, search: keys.Search) -> dict[bytes, str]:
        """What keys are, by their public halves."""
        return keys.names_of(search)

    @functools.lru_cache(maxsize=None)
    def found(self, whose: str | None, *places: str) -> Words:
        """In words: canaries, keys, shares, hashes of texts that anybody has."""
        search = self.search(whose, *places)
        ret = set().union(*map(self.read, search.plain), *(self.read(d) for d, _ in search.sealed))
        known = self.known(search)
        for key in search.keys:
            what = known.get(keys.public_of(key), "a request")
            ret.add("key: " + {"locker:" + self.names["locker"]: "the locker",
                               "locker:sound": "the other locker"}.get(what, what))
        shares = {share for data in search.plain for share in keys.SHARE.findall(data)}
        return ret | ({f"shares: {len(shares)}"} if shares else set())

    def beyond(self, whose: str, *places: str) -> Words:
        """What the passphrase adds to what the same home tells when it is off."""
        return self.found(whose, *places) - self.found(None, *places)

    # ---- the program in strange hands ----

    def words_of(self, who: str) -> list[str]:
        """The 24 on their paper."""
        asked = [self.program, "--home", str(self.top / "one/homes" / who), "--json"]
        if (self.top / f"words-{who}").exists():
            asked += ["--passphrase-file", str(self.top / f"words-{who}")]
        done = subprocess.run([*asked, "person", "words"], stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, check=True, cwd=self.top)
        return [str(word["number"]) for word in json.loads(done.stdout)["words"]]

    def run(self, who: str, *words: str, code: int | None = 0,
            fds: tuple[int, ...] = ()) -> None:
        """In a home that has no passphrase, or with it."""
        asked = [self.program, "--home", str(self.top / "one/homes" / who)]
        if (self.top / f"words-{who}").exists():
            asked += ["--passphrase-file", str(self.top / f"words-{who}")]
        done = subprocess.run([*asked, *words], stdin=subprocess.DEVNULL, capture_output=True,
                              text=True, check=False, cwd=self.top, pass_fds=fds)
        assert code is None or done.returncode == code, (words, done.returncode, done.stderr)

    @contextlib.contextmanager
    def without(self, *keepers: str) -> typing.Iterator[None]:
        """These are gone for a while."""
        for keeper in keepers:
            (self.top / "one/keepers" / keeper).rename(self.top / f"gone-{keeper}")
        yield
        for keeper in keepers:
            (self.top / f"gone-{keeper}").rename(self.top / "one/keepers" / keeper)

    def restored(self, who: str, what: str) -> Words:
        """The footage that this home gets back, in words."""
        with tempfile.TemporaryDirectory(dir=self.top) as room:
            self.run(who, "restore", what, room + "/back", code=None)
            if not os.path.exists(room + "/back"):
                return set()
            hits = [hit for _, hit in place.find_in_tree(room + "/back")]
        return {what for what in named(hits) if what.endswith("content")}

    @property
    def roll(self) -> str:
        return self.names["locker"] + "/" + self.names["roll"]

    @functools.cached_property
    def asked(self) -> list[Words]:
        """What the other locker gives after two and after three of four trustees were made to say
        yes. In a copy of the editor's home, which has asked."""
        shutil.copytree(self.top / "one/homes/ed", self.top / "one/homes/taken")
        shutil.copy(self.top / "words-ed", self.top / "words-taken")
        gave = []
        for who in ("t1", "t2", "t3"):
            self.run(who, "approve", self.names["asked"], "--yes")
            if who != "t1":
                self.run("taken", "unlock", "sound", code=None)
                gave.append(self.restored("taken", "sound"))
        return gave


# ---- what needs a look of its own ----

def capture_off(world: World) -> Words:
    home = world.top / "one/cap"
    waits = [path for path in home.rglob("spool/*/f/*/*") if path.is_file()]
    return world.found(None, "one/cap", "one/cap.kit") | \
        ({"objects that wait"} if waits else set()) | \
        ({"an unfinished roll"} if list(home.rglob("*.state")) else set())


def capture_on(world: World) -> Words:
    kit = b"".join(world.search("kit", "one/cap", "one/cap.kit").plain)
    return world.found("kit", "one/cap", "one/cap.kit") | \
        {f"key: {word}" for word in ("sign", "state") if f"\n{word} ".encode() in kit}


def objects(top: pathlib.Path, kind: str) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in top.glob(f"**/{kind}/??/*") if path.is_file()}


def one_keeper(world: World, number: str = "1") -> Words:
    top = world.top / "one/keepers"
    full, slips = objects(top / number, "f"), objects(top / number, "s")
    others = [objects(path, kind) for path in top.iterdir() if path.name != number for kind in "fs"]
    ret = world.found(None, f"one/keepers/{number}")
    if full and slips:
        ret = ret | {"objects to count"}
    if all(data.startswith(keys.AGE) for data in slips.values()):
        ret = ret | {"age files"}
    if any(their.keys() & full.keys() | their.keys() & slips.keys() or
           set(their.values()) & {*full.values(), *slips.values()} for their in others):
        ret = ret | {"something equal"}
    return ret


def without_one(world: World) -> Words:
    with world.without("3"):
        lost = set() if world.restored("ed", world.roll) else {"a lost film"}
    return one_keeper(world, "3") | lost


def without_two(world: World) -> Words:
    with world.without("2", "3"):
        lost = set() if world.restored("ed", world.roll) else {"a lost film"}
    return world.found(None, "one/keepers/1") | lost


def any_two(world: World) -> Words:
    with world.without("3"):
        held = {"with its key: " + what for what in world.restored("ed", world.roll)}
    return one_keeper(world, "1") | one_keeper(world, "2") | held


@functools.cache
def packed(world: World) -> str:
    """Returns a folder with parcels of both lockers."""
    world.run("lea", "send", "--parcels", "one/parcels")
    return "one/parcels"


def parcels(world: World) -> Words:
    data = b"".join(path.read_bytes() for path in world.files(packed(world)))
    shards = objects(world.top / "one/keepers", "f")
    return world.found(None, packed(world)) | \
        ({"the program's name"} if b"safelight" in data[:1024].lower() else set()) | \
        ({"something equal"} if any(name.encode() in data for name in shards) else set())


def parcels_and_key(world: World) -> Words:
    """Uses a copy of the editor's key folder, because it remembers what it has received."""
    folder = packed(world)
    shutil.copytree(world.top / "one/homes/ed", world.top / "one/homes/receiver")
    shutil.copy(world.top / "words-ed", world.top / "words-receiver")
    with world.without("1", "2", "3"):
        world.run("receiver", "receive", folder, "received", code=None)
        return world.restored("receiver", world.roll) | world.restored("receiver", "sound")


def homes_off(world: World) -> Words:
    homes = [f"one/homes/{who}" for who in ("maker", "ed", "t1")]
    sealed = any(data.startswith(keys.AGE) for data, _ in world.search(None, *homes).sealed)
    return world.found(None, *homes) | ({"sealed keys"} if sealed else set())


def no_keeper(world: World) -> Words:
    """And in a copy, as it would be at a border."""
    copy = world.top / "one/homes/border"
    shutil.copytree(world.top / "one/homes/ed", copy)
    world.run("border", "home", "forget")
    left = world.found("ed", "one/homes/border")
    return world.found("ed", "one/homes/ed") | \
        {"after home forget: " + what for what in left & (CLIPS | {"name of a roll"})}


def editor(world: World) -> Words:
    return world.beyond("ed", "one/homes/ed", "one/keepers") | world.restored("ed", world.roll) | \
        world.restored("ed", "sound")


def alone(world: World) -> Words:
    return world.found("alone", "one/homes/alone", "one/alone") | world.restored("alone", "sound")


def one_passphrase(world: World) -> Words:
    theirs = world.found("ed", "one/homes/maker") | world.found("ed", "one/homes/t1")
    mine = {"their own key"} if "key: person" in world.found("ed", "one/homes/ed") else set()
    return mine | {what for what in theirs if what.startswith(("key", "share"))}


def by_words(world: World) -> Words:
    """The editor and a trustee left a way back, another trustee did not. Whoever has their 24 words
    types them on a machine of their own, beside the folder of one keeper."""
    keeper = str(world.top / "one/keepers/1")
    world.run("ed", "person", "words", "--way-back")
    world.run("t1", "person", "words", "--way-back")
    for whose, code in ("ed", 0), ("t1", 0), ("t2", 3):
        paper = world.top / f"paper-{whose}"
        paper.write_text(" ".join(world.words_of(whose)))
        with paper.open("rb") as words:
            world.run(f"back-{whose}", "person", "restore", "--keeper", keeper, "--no-passphrase",
                      "--words-fd", str(words.fileno()), code=code, fds=(words.fileno(),))
    mine = world.found("back-ed", "one/homes/back-ed")
    return mine | {what for what in world.found("back-t1", "one/homes/back-t1")
                   if what.startswith("share")}


def founded(world: World) -> Words:
    """The maker's home, as it was when `init` had ended."""
    return world.found("founded", "one/founded") - world.found("maker", "one/homes/maker")


def two_trustees(world: World) -> Words:
    homes = "one/homes/t1", "one/homes/t2", "one/keepers"
    return world.found("t1", *homes) - world.found("t1", "one/homes/t1", "one/keepers") | \
        world.asked[0]


def three_trustees(world: World) -> Words:
    homes = [f"one/homes/t{n}" for n in (1, 2, 3)]
    return {what for what in world.found("t1", *homes) if what.startswith("shares")} | \
        world.asked[1]


def two_are_left(world: World) -> Words:
    again = set() if world.restored("ed", world.roll) else {"a locker that shut again"}
    return again | (set() if world.asked[0] else {"a shut locker"})


def invitation(world: World) -> Words:
    """In the post, and with the home of whom it was for: but for the share that it has itself."""
    post = world.found(None, "one/cards/1.invite")
    home = world.found("t1", "one/cards/1.invite", "one/homes/t1/identity.age")
    return {"in the post: " + what for what in post} | home & {"shares: 1"}


def by_hand(world: World) -> Words:
    sealed = [data for data, _ in world.search(None, "one/answers").sealed]
    return world.found(None, "one/answers") | ({"age files"} if len(sealed) == 2 else set()) | \
        (set() if len({len(data) for data in sealed}) == 1 else {"a yes that is longer than a no"})


def by_mail(world: World) -> Words:
    (world.top / "one/mails").mkdir()
    world.run("ed", "mail", "make", "--out", "one/mails/journal")
    with world.without("1", "2", "3"):
        world.run("t4", "mail", "open", "one/mails/journal", "--yes")
        world.run("t4", "check-in", code=6)
        world.run("t4", "mail", "reply", "--out", "one/mails/reply")
    sealed = world.search(None, "one/mails").sealed
    return world.found(None, "one/mails") | ({"age files"} if len(sealed) == 2 else set())


# ---- our own daemon, asked by a stranger with an own client ----

def ask(world: World, method: str, target: str, token: str | None = None,
        body: bytes | None = None) -> tuple[int, bytes]:
    """The status, and what it said."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    port = int((world.top / "srv/port").read_text())
    line = http.client.HTTPSConnection("127.0.0.1", port, timeout=120, context=context)
    line.request(method, target, body, {"Authorization": f"Bearer {token}"} if token else {})
    answer = line.getresponse()
    said = answer.status, answer.read()
    line.close()
    return said


def daemon(world: World) -> types.SimpleNamespace:
    """Its folder for this production, and the tokens of the invitation."""
    words = dict(word.split("=") for word in (world.top / "srv/keeper.access").read_text().split()
                 if "=" in word)
    folders = {path.parent.parent.name for path in (world.top / "srv/root").glob("**/s/??")}
    assert len(folders) == 1, folders
    return types.SimpleNamespace(folder="/1/" + folders.pop(), **words)


def reading(world: World) -> Words:
    to = daemon(world)
    lists = [ask(world, "GET", f"{to.folder}/{kind}", to.read) for kind in "fs"]
    stored = {name for kind in "fs" for name in objects(world.top / "srv/root", kind)}
    told = b"".join(said for _, said in lists)
    every = stored and all(name.encode() in told for name in stored)
    stranger = ask(world, "GET", "/1/" + "0" * 32 + "/s", to.read)
    return ({"every object"} if every else set()) | named(canary.find(told)) | \
        ({"who else stores there"} if stranger[0] == 200 else set())


def adding(world: World) -> Words:
    to = daemon(world)
    token = keys.age.hkdf(bytes.fromhex(to.write) + bytes.fromhex(to.read), None,
                          b"safelight/1 keep entry").hex()
    name = os.urandom(16).hex()
    old = next(iter(objects(world.top / "srv/root", "s")))
    tries = {"room for an entry": ("PUT", f"/s/{name[:2]}/{name}", os.urandom(65536)),
             "room for footage": ("PUT", f"/f/{name[:2]}/{name}", os.urandom(4194304)),
             "a way to overwrite": ("PUT", f"/s/{old[:2]}/{old}", os.urandom(65536)),
             "a way to remove": ("DELETE", f"/s/{old[:2]}/{old}", None),
             "a way to list": ("GET", "/s", None),
             "a way to read": ("GET", f"/s/{old[:2]}/{old}", None)}
    return {what for what, (method, target, body) in tries.items()
            if ask(world, method, to.folder + target, token, body)[0] < 300}


def port(world: World) -> Words:
    status, said = ask(world, "GET", "/")
    return {"an answer"} | ({"what it holds"} if said or status != 404 else set())


def server(world: World) -> Words:
    to, ret = daemon(world), set()
    held = [data for path in world.files("srv/root") if path.name != "page"  # its own address
            for data in (path.read_bytes(), os.fsencode(path.name))]
    for token in (to.write, to.read, to.audit):
        for what, shape in (("a token", bytes.fromhex(token)), ("a token", token.encode()),
                            ("hash of a token", hashlib.sha256(bytes.fromhex(token)).digest()),
                            ("hash of a token",
                             hashlib.sha256(bytes.fromhex(token)).hexdigest().encode())):
            ret |= {what} if any(shape in data for data in held) else set()
    ret |= {"TLS key"} if any(b"PRIVATE KEY" in data for data in held) else set()
    ret |= {"an address"} if any(b"127.0.0.1" in data for data in held) else set()
    return ret | named(hit for data in held for hit in canary.find(data))


def proxy(world: World) -> Words:
    """What went through it: to a keeper with TLS, and to one without."""
    def passed(port: str) -> bytes:
        return b"".join(path.read_bytes() for path in (world.top / "passed").glob(f"*:{port}.*"))

    to, shut = daemon(world), passed((world.top / "srv/port").read_text().strip())
    plain = passed((world.top / "plain.port").read_text().strip())
    tokens = [shape for token in (to.write, to.read, to.audit)
              for shape in (token.encode(), bytes.fromhex(token))]
    return named(canary.find(shut + plain)) | \
        ({"to which host and port"} if shut and plain else set()) | \
        ({"objects without TLS"} if keys.AGE in plain else set()) | \
        ({"objects with TLS"} if keys.AGE in shut else set()) | \
        ({"a credential"} if any(token in shut for token in tokens) else set())


ONE_KEEPER = {"objects to count", "age files"}
NO_THING = "this is nothing that a test can take: "
ROWS: list[tuple[str, Row | str]] = [
    ("**the card**, before it is formatted", Row(
        lambda world: world.found(None, "one/card"),
        {"Everything on it": CLIPS},
        {"Footage offloaded from other cards": OTHERS})),
    ("**the card**, after it was [overwritten with zeros](../reference/clearing.md)",
     NO_THING + "a story has no FAT; tests/clear/ searches the raw medium"),
    ("**the capture machine, locked** (kit)", Row(
        capture_off,
        {"Ciphertext that waits in the spool": {"objects that wait"},
         "How many rolls are unfinished": {"an unfinished roll"}},
        {"The contents of the kit": {"name of a locker", "name of a keeper"},
         "Any clip that is already encrypted, or its name": CLIPS})),
    ("**the capture machine, unlocked**", Row(
        capture_on,
        {"The kit, see below": {"name of a locker", "name of a keeper", "key: sign", "key: state"}},
        {"no key that decrypts a pack or a journal entry":
         LOCKERS | PERSON | {"key: care"} | CLIPS})),
    ("**malware on the capture machine** while it reads the card",
     NO_THING + "it reads what the card has"),
    ("**one keeper**", Row(
        one_keeper,
        {"How many shards and stored entries it has": {"objects to count"},
         "That stored entries are age files": {"age files"}},
        {"Content, names or sizes of files": CLIPS | OTHERS,
         "How many people take part, and who": {"name of a person"},
         "Any data that matches another keeper's": {"something equal"}})),
    ("**n-k keepers**, unreachable, wiped, rolled back or lying", Row(
        without_one,
        {"The same, n-k times": ONE_KEEPER},
        {"The loss of the film": {"a lost film"}})),
    ("**any member's key folder, unlocked, with one keeper's disk or log**", Row(
        lambda world: world.found("lea", "one/homes/lea", "one/keepers/1"),
        {"Who wrote each entry and when": CARE | PERSON},
        {"Content": CLIPS | OTHERS, "The reasons for requests, and the answers": REASONS})),
    ("**k keepers**", Row(
        any_two,
        {"All ciphertext of the packs": ONE_KEEPER,
         "With a locker's key": {"with its key: content"}},
        {"Content: keepers hold no key": CLIPS | OTHERS})),
    ("**more than n-k keepers, destroyed**", Row(
        without_two, {"The loss of every pack": {"a lost film"}}, {"Content": CLIPS | OTHERS})),
    ("**parcels**, from a provider or a courier", Row(
        parcels,
        {"That Safelight made them": {"the program's name"},
         "Objects that match the keepers' disks": {"something equal"}},
        {"Content": CLIPS | OTHERS,
         "The name of a film, person, locker, roll or clip":
         CARE | {"name of a film", "name of a roll"}})),
    ("**parcels, with a member's key folder, unlocked**", Row(
        parcels_and_key, {"The footage of its lockers": {"content"}}, {"Other lockers": OTHERS})),

    ("**any key folder, locked**", Row(
        homes_off,
        {"Its encrypted keys": {"sealed keys"}, "The details listed below": {"name of a film"}},
        {"The keys": LOCKERS | PERSON | {"key: care", "shares: 1"}})),
    ("**any key folder that can read, unlocked, with no keeper reachable**", Row(
        no_keeper,
        {"Journal metadata": CARE | PERSON,
         "Names of rolls and files in the lockers that are unlocked in it": CLIPS - {"content"} |
         {"name of a roll", "key: the locker", "key: a request"},
         "The reason for a request that was sent as a file": {"other reason of a request"}},
        {"footage": {"content"}, "other reasons": {"reason of a request"},
         "Granted keys": {"key: the other locker"}})),
    ("**the administrator's key folder, unlocked**", Row(
        lambda world: world.beyond("maker", "one/homes/maker", "one/keepers"),
        {"Journal metadata": CARE | PERSON},
        {"Any locker that was not granted to or unlocked by the administrator":
         LOCKERS | CLIPS | OTHERS,
         "The trustees' shares and signing keys": {"shares: 1"}})),
    ("**a member's key folder, unlocked** (such as an editor's, even abroad)", Row(
        editor,
        {"Journal metadata": CARE | PERSON,
         "Everything in the lockers that were granted to it or unlocked in it":
         CLIPS | {"name of a roll", "key: the locker"},
         "The reasons that this person gave": REASONS,
         "the key of each pending request": {"key: a request"}},
        {"Other lockers": OTHERS | {"key: the other locker"}})),
    ("**the key folder for abroad, unlocked**, in a production without trustees", Row(
        alone,
        {"**Everything** at any k keepers":
         OTHERS | PERSON | {"name of a keeper", "key: care", "key: the other locker"}})),
    ("**a person who knows a passphrase**", Row(
        one_passphrase,
        {"What that person's key folder decrypts": {"their own key"}},
        {"What other key folders hold": LOCKERS | PERSON | {"key: care", "shares: 1"}})),
    ("**a recovery phrase**, with one keeper that has its owner's recovery record", Row(
        by_words,
        {"What that person's key folder decrypts": CARE | PERSON},
        {"An original trustee's share": {"shares: 1"}})),
    ("**one trustee's key folder, unlocked**", Row(
        lambda world: world.found("t1", "one/homes/t1", "one/keepers"),
        {"Journal metadata": CARE | PERSON, "One share": {"shares: 1"},
         "The reason for every request": REASONS,
         "every text that the trustees were asked to sign": {"title of a film"}},
        {"Any locker": LOCKERS,
         "Footage: none is stored here": CLIPS | OTHERS | {"name of a roll"}})),
    ("**t-1 trustees' key folders, unlocked**", Row(
        two_trustees,
        {"That many shares": {"shares: 2"}},
        {"Any locker without that approval": LOCKERS | {"other content"}})),
    ("**t trustees' key folders, unlocked**", Row(
        three_trustees,
        {"Every locker, at any k keepers": {"shares: 3", "other content"}})),
    ("**m-t+1 trustees, prevented from answering**", Row(
        two_are_left,
        {"A locker that was granted to nobody stays locked": {"a shut locker"}},
        {"already granted or unlocked stay readable": {"a locker that shut again"}})),
    ("**the machine that runs `init`, before `init` has ended**", Row(
        founded, {},
        {"After `init` has ended: more than the administrator's key folder reveals":
         LOCKERS | {"shares: 1"}})),
    ("**a contact file** (`ana.card`)", Row(
        lambda world: world.found(None, "one/cards/1.card"),
        {"The name that its owner chose": {"name of a person"}},
        {"Any secret key": PERSON | {"key: a request"}})),
    ("**an invitation**, in transit", Row(
        invitation,
        {"everything that person was given, including a trustee's share": {"shares: 1"}},
        {"Its content, without that person's key": {"in the post: " + what for what in CARE}})),
    ("**a request sent as a file**", Row(
        lambda world: world.found(None, "one/request.txt"),
        {},
        {"The reason and any name, without that key":
         {"other reason of a request", "name of a film"},
         "Who the trustees are": {"name of a person"}})),
    ("**an answer sent as a file**", Row(
        by_hand,
        {"That it is an age file": {"age files"}},
        {"Whether it approves or refuses": {"a yes that is longer than a no"}})),
    ("**a journal file or a reply file**", Row(
        by_mail,
        {"That it is an age file": {"age files"}},
        {"Any name, without that key": CARE})),
    ("**a read credential** (an invitation to `safelight keep`, an S3 or WebDAV account)",
     Row(
        reading,
        {"Every encrypted object of this production at that keeper": {"every object"}},
        {"Content": CLIPS | OTHERS, "Who else stores data there": {"who else stores there"}})),
    ("**the right to add entries** (`keep://`), which every member and trustee has", Row(
        adding,
        {"A little space at that keeper": {"room for an entry"}},
        {"They cannot overwrite, delete, list or read anything with it":
         {"a way to overwrite", "a way to remove", "a way to list", "a way to read"},
         "There is no space for footage": {"room for footage"}})),
    ("**the port of `safelight keep`**, from anywhere", Row(
        port,
        {"That something answers there with TLS": {"an answer"}},
        {"How much it holds, and for whom": {"what it holds"}})),
    ("**the server that runs `safelight keep`**", Row(
        server,
        {"The name that its owner gave each invitation": {"name of a person"},
         "Hashes of the tokens": {"hash of a token"}, "The server's TLS key": {"TLS key"}},
        {"The tokens themselves": {"a token"}, "Network addresses: it logs none": {"an address"},
         "content": CLIPS | OTHERS})),
    ("**a provider's disks** (S3, SFTP, WebDAV), or the provider", Row(
        lambda world: one_keeper(world, "2"),
        {"As for one keeper": ONE_KEEPER}, {"Content": CLIPS | OTHERS})),
    ("**the network proxy's operator** (SOCKS, a Tor entry node)", Row(
        proxy,
        {"A SOCKS proxy also sees the destination host and port": {"to which host and port"},
         "Plain HTTP (`tls=no`) is fully visible": {"objects without TLS"}},
        {"Content": CLIPS | OTHERS,
         "Objects and credentials, if the keeper uses TLS or SSH":
         {"objects with TLS", "a credential"}})),
    ("**the network path**", Row(
        lambda world: world.found(None, "one/keepers"), {}, {"Content": CLIPS | OTHERS})),
    ("**the build machine**, or the source code in transit",
     NO_THING + "another program does other things"),
    ("**a copy of everything above, kept for later**", NO_THING + "there is no such computer"),
]
