// SPDX-License-Identifier: GPL-3.0-or-later
//
// A film with a made-up card, on which the real commands run. Its key and its restored files stay
// in memory. Both its keepers are on the spare disk, so the computer works as for two disks.

import { answerOf, progressOf } from "../../ui/core/jobs";
import { type Step } from "../../ui/core/offload";
import { within } from "../../ui/core/screen";
import { type InputFiles } from "../engine/messages";
import { type CommandResult, engine, removeFolder, setFolder, startCommand } from "../runner";
import { type Measurements, TestFailure } from "./measurements";
import { keeperFolder, type TestFolder } from "./test_folder";

export const KEEPERS = ["test-1", "test-2"];
export const MADE_UP_BYTES = 200e6;
const FILES = 4, RANDOM_BYTES_MAX = 65536;
/** The best exit code of an offload, because a browser proves nothing without unplugging. */
const NOT_PROVED = 7;
const HOME = "/tmp/key", CARD = "/tmp/card", RESTORED = "/tmp/restored";

/** The files are overlapping parts of one array, to spare a small laptop's memory. */
function madeUpCard() {
    const size = MADE_UP_BYTES / FILES, bytes = new Uint8Array(size + 4 * FILES);
    for (let at = 0; at < bytes.length; at += RANDOM_BYTES_MAX)
        crypto.getRandomValues(bytes.subarray(at, at + RANDOM_BYTES_MAX));
    return new Map(Array.from({ length: FILES }, (_unused, i) =>
        [`${CARD}/${i}.bin`, bytes.subarray(4 * i, 4 * i + size)]));
}

function isSame(a: Uint8Array, b?: Uint8Array) {
    if (a.length !== b?.length)
        return false;
    const [left, right] = [a, b].map((one) =>
        new Int32Array(one.buffer, one.byteOffset, one.length / 4));
    for (let i = 0; i < left.length; i++)
        if (left[i] !== right[i])
            return false;
    return true;
}

/** The made-up card cannot be pulled out, so its backup ends after the copy. */
function replyTo({ step }: Step) {
    return ["source", "one-drive", "begin"].includes(step) ? "yes\n" : "no\n";
}

export class ThrowawayFilm {
    /** Of the current step. */
    share = 0;
    /** When the command began to wait for the computer to go offline. */
    pausedAt?: number;
    private pausedMs = 0;
    private readonly card = madeUpCard();
    private home: Record<string, Uint8Array> = {};
    private command?: ReturnType<typeof startCommand>;

    constructor(private readonly folder: TestFolder, private readonly measured: Measurements,
        private readonly onChange: () => void) {}

    /** The command sees only these keepers, and no folder that the user has chosen. */
    private async run(keepers: string[], args: string[], onShare: (share: number) => void) {
        const isGuided = args.includes("--unplug");
        for (const name of keepers)
            setFolder("." + name, { handle: await within(keeperFolder(this.folder, name)) });
        const files: InputFiles = { ...this.home };
        this.card.forEach((bytes, path) => { files[path] = bytes.length; });
        this.command = startCommand({ files, added: this.card, interactive: isGuided,
            args: ["--json", "--progress=json", "--home=" + HOME, ...args],
            hidden: [...engine.folders.keys()].filter((name) => !keepers.includes(name.slice(1))),
            onLine: (line) => {
                if (isGuided && line.startsWith("{\"step\""))
                    this.command?.write(replyTo(answerOf<Step>(line)));
                const { task, done_bytes: done = 0 } = progressOf({ progress: line });
                if (task === args[0])
                    onShare(done / MADE_UP_BYTES);
                this.onChange();
            },
            onState: (state) => {
                this.pausedMs += performance.now() - (this.pausedAt ?? performance.now());
                this.pausedAt = state === "online" ? performance.now() : undefined;
                this.onChange();
            } });
        return this.noteEnd(await within(this.command.done));
    }

    private noteEnd(end: CommandResult) {
        const { errors } = this.measured, kind = answerOf(end.stdout).error_kind;
        end.diskWork?.errors.forEach((name) => errors.add(name));
        if (end.crash || ![0, NOT_PROVED].includes(end.exit))
            errors.add(end.crash ? "crash" : kind ?? "exit-" + end.exit);
        end.removed.forEach((path) => delete this.home[path]);
        for (const [path, bytes] of Object.entries(end.kept))
            if (path.startsWith(HOME + "/"))
                this.home[path] = bytes;
        return end;
    }

    async store() {
        const created = await this.run(KEEPERS, ["init", "--need=1", "--locker=camera",
            ...KEEPERS.map((name) => `--keeper=${name}=/media/.${name}`), "--no-passphrase",
            "test"], () => {});
        if (created.exit !== 0)
            throw new TestFailure();
        // Only a guided offload lets its closes overlap, as the user's backups do. Its last steps
        // take as long for this card as for a large one, so they are not timed.
        const now = () => performance.now() - this.pausedMs, start = now();
        let copiedAt: number | undefined;
        const { exit, diskWork } = await this.run(KEEPERS,
            ["offload", "--unplug", "--to=camera", "--roll=TEST", CARD], (share) => {
                this.share = share;
                copiedAt ??= share >= 1 ? now() : undefined;
            });
        const ms = (copiedAt ?? now()) - start;
        if (exit !== NOT_PROVED || !diskWork || diskWork.errors.includes("QuotaExceededError"))
            throw new TestFailure();
        this.measured.storing = { ...diskWork, ms, speed: 1000 * MADE_UP_BYTES / ms };
    }

    /** Each keeper restores the card alone, so that neither can hide the other's damage. */
    async restoreAndCompare() {
        let bytes = 0, ms = 0;
        for (const [i, keeper] of KEEPERS.entries()) {
            const start = performance.now(), last = { share: 0, at: start };
            const { exit, kept } = await this.run([keeper], ["restore", "camera/TEST", RESTORED],
                (share) => {
                    Object.assign(last, { share, at: performance.now() });
                    this.share = (i + share) / KEEPERS.length;
                });
            const isWhole = [...this.card].every(([path, content]) =>
                isSame(content, kept[path.replace(CARD, RESTORED)]));
            if (exit !== 0 || !isWhole)
                throw new TestFailure(exit < 0 ? "other" : "altered");
            bytes += (last.share || 1) * MADE_UP_BYTES;
            ms += (last.share ? last.at : performance.now()) - start;
        }
        this.measured.restoreSpeed = 1000 * bytes / ms;
    }

    /** Resolves when nothing writes any more. */
    async end() {
        this.command?.stop();
        await this.command?.done;
        KEEPERS.forEach((name) => removeFolder("." + name));
    }
}
