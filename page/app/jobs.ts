// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stands in for the window's server (src/programs/web/), so that the screens of page/ui/ also run
// in the app. post() answers the same routes, and runner.ts runs each job's command.

import { textOf } from "../common/basics";
import { diskOf } from "../ui/core/disks";
import { answerOf } from "../ui/core/jobs";
import { poll } from "../ui/core/poll";
import { type Run, world } from "../ui/core/world";
import { folders } from "./folders";
import { homeFor, keepMemoryHome, memoryHomeFiles, memoryOwners } from "./homes";
import { type Job, jobTable, mayUseKeptListings } from "./job_table";
import { dropListings } from "./kept_journal";
import { hiddenWork, noteProgress, stopIfWaiting, stopRun } from "./locked_runs";
import { closeKey, type OpenKey, openKeyAt, openKeyState } from "./open_key";
import { isPractice } from "./practice/mode";
import { type CommandResult, startCommand } from "./runner";

const RUN_FILE = "/run/file"; // {file} and {text}; with a number behind it, an {upload}
const OWN_HOME = "/home/safelight"; // {home}

/** A job's values: `text` is text, and the others are Base64. */
type Fields = Record<string, string>;

/** What the screens send to a route. */
type RouteRequest = Fields & { run?: number, session?: number, upload?: Blob[] };

export interface AppRun extends Run {
    /** The job's flags. */
    is: string[];
    shared: boolean;
    /** The path of its kit or key folder. */
    key: string;
    /** Whoever unlocks this key sees the run again after a lock. */
    owner: string;
    session: number;
    /** The lock neither stops it nor hides it from the code that waits for it. */
    outlastsLock: boolean;
    /** When it started, last made progress, or was told to stop. */
    movedAt: number;
    disk64: string;
    command?: ReturnType<typeof startCommand>;
    done?: Promise<void>;
    /** The files that it has left in memory. */
    kept?: Record<string, Uint8Array>;
    answer?: string;
    /** With STREAM: called when it has printed a reply, or has ended. */
    onReply?: () => void;
}

const jobs = {
    session: 1, begun: 0,
    runs: new Map<number, AppRun>(),
    warnings: [] as string[], // of runs that are not shared, until they are heard
    changed: false,
};

/** Redraws soon. Many changes at once cost one redraw. */
function noteChange() {
    if (jobs.changed)
        return;
    jobs.changed = true;
    setTimeout(() => {
        jobs.changed = false;
        poll();
    }, 50);
}

// ---- from a job to a command ----

function fieldText(base64: string) {
    return textOf(Uint8Array.from(atob(base64), (c) => c.charCodeAt(0)));
}

/** As append_contact_args() does: one ALIAS=FILE for each uploaded contact file. */
function contactWords(fields: Fields) {
    return Object.keys(fields).filter((name) => /^alias\d+$/.test(name))
        .map((name) => "{" + name + "}={upload" + name.slice("alias".length) + "}");
}

/** As append_keeper_args() does. The app declares no devices. */
function keeperArguments(fields: Fields) {
    return Object.keys(fields).filter((name) => /^keeper\d+$/.test(name))
        .map((name) => "--keeper={" + name + "}={disk" + name.slice("keeper".length) + "}");
}

/**
 * As append_repeated_arg() and append_item_args() do: an argument with {each} is repeated for
 * each0, each1 and so on, and {items} for item0, item1 and so on.
 */
function repeatedArgument(argument: string, fields: Fields) {
    const [placeholder, stem] = argument.match(/\{(each|item(?=s))s?\}/) ?? [];
    return !placeholder ? [argument] : Object.keys(fields)
        .filter((name) => name.match(/^(\D+)\d+$/)?.[1] === stem)
        .map((name) => argument.replace(placeholder, "{" + name + "}"));
}

/** As web_job_build_command() does. {name?} omits its argument if that field is absent or empty. */
function argumentsOf(job: Job, fields: Fields) {
    const own: Record<string, string> =
        { text: RUN_FILE, file: RUN_FILE, home: OWN_HOME, shrink: "", revoked: "", new: "",
            unneeded: "", anyway: "" };
    const fill = (word: string) => word.replace(/\{(\w+)\??\}/g, (all, name) =>
        /^upload\d*$/.test(name) ? RUN_FILE + "." + Number(name.slice(6))
            : own[name] ?? fieldText(fields[name]));
    const [verb, ...words] = (job.words || []).filter((word) =>
        [...word.matchAll(/\{(\w+)\?\}/g)].every(([, name]) => fields[name]));
    const key = fields.kit ? ["--home={own_home}", "--kit={kit}"].map(fill)
        : ["home", "production"].filter((name) => fields[name])
            .map((name) => "--" + name + "=" + fieldText(fields[name]));
    // No pipe is needed: the upload is only in the worker's memory.
    if (job.is.includes("PIPED") && !job.is.includes("TYPED"))
        words.forEach((word, i) => { words[i] = word.replace(/(^|[:@])-$/, "$1{upload}"); });
    const none = words.includes("--no-passphrase");
    return [verb, "--json", "--progress=json", ...none ? [] : ["--passphrase-fd=0"],
        ...job.is.includes("KEYLESS") ? [] : key,
        ...words.flatMap((word) => word === "{contacts}" ? contactWords(fields)
            : word === "{keepers}" ? keeperArguments(fields)
                : repeatedArgument(word, fields)).map(fill)];
}

/** As web_step_store_line() does. */
function noteCardEvent(one: AppRun, line: { step?: string, verdict?: object }) {
    if (line.step && line.step !== "eject")
        Object.assign(one, { verdict: undefined, later_progress: undefined });
    if (line.step !== "return-disk")
        one.card_events = [...one.card_events ?? [], JSON.stringify({ line,
            time_s: Math.floor(Date.now() / 1000), warnings: one.warnings.length,
            progress: line.verdict && answerOf(one.progress) })];
}

/** @param line of standard error */
function noteLine(one: AppRun, line: string) {
    const told = answerOf<{ task?: string, say?: string, step?: string, verdict?: object }>(line);
    if (told.step || told.verdict)
        noteCardEvent(one, told);
    if (told.task !== undefined)
        noteProgress(one, line);
    if (told.task === "journal")
        one.journalProgress = line;
    else if (told.task !== undefined)
        Object.assign(one,
            { [one.verdict ? "later_progress" : "progress"]: line, listedShards: undefined });
    else if (told.verdict !== undefined)
        Object.assign(one, { verdict: line, verdict_s: Math.floor(Date.now() / 1000) });
    else if (told.say === "warning" && one.shared)
        one.warnings.push(line);
    else if (told.say === "warning" && one.session === jobs.session)
        jobs.warnings.push(line);
    else if (told.say === undefined && Object.keys(told).length > 1)
        Object.assign(one, { steps: [JSON.parse(line)], step_answered: false,
            step_number: (one.step_number ?? 0) + 1 });
    noteChange();
}

function noteEnd(one: AppRun, end: CommandResult) {
    keepMemoryHome(one.key, end.kept, end.removed);
    Object.assign(one, {
        ended: true, ended_s: Math.floor(Date.now() / 1000), command: undefined,
        kept: one.shared ? undefined : end.kept, // They may include a key folder's files.
        answer: end.crash ? JSON.stringify({ exit: -1, crash: end.crash }) : end.stdout,
    });
    one.onReply?.();
    // Results from before a lock are shown again to whoever knows the same key's passphrase,
    // or types the same recovery phrase.
    if (one.is.includes("UNLOCKS") && end.exit === 0 && one.session === jobs.session)
        for (const other of jobs.runs.values())
            if (other.shared && other.owner === one.owner)
                Object.assign(other, { session: jobs.session, behind_lock: false });
    noteChange();
}

/** The key whose passphrase begins `input`. A checklist's key folder may hold no key yet. */
function keyOfJob(asked: RouteRequest, input: string) {
    // Back up reads the old and the new kit of a folder in turn, and would repeat scrypt each time.
    const path = asked.kit ? atob(asked.kit).replace(/[^/]*$/, "*.kit")
        : atob(asked.home || asked.setup || asked.stick || "");
    return path ? openKeyAt(path, input.split("\n", 1)[0]) : undefined;
}

/** After a failure or a gap in the journal, a new attempt must not depend on what was kept. */
function dropIfDoubtful(one: AppRun, end: CommandResult, key?: OpenKey) {
    if (one.is.includes("UNLOCKS") && end.exit !== 0)
        closeKey(key);
    if ((end.exit !== 0 && !one.stopped) || end.stderr.includes("journal-incomplete"))
        dropListings();
}

/**
 * Testing a passphrase must not wait for a listing (SHOOT-12). Without the keepers' disks, the job
 * answers as it does when the film is first opened.
 */
function keeperMountsApartFrom(key: string) {
    const stick = diskOf(key);
    return folders().filter((disk) => stick && disk !== stick && disk.keepers > 0)
        .flatMap((disk) => disk.mounts);
}

function startRun(asked: RouteRequest, input: string) {
    if (asked.session !== jobs.session)
        return 410;
    const job = jobTable.get(asked.errand);
    if (job?.words === undefined)
        return 400;
    const key = atob(asked.kit || asked.home || "");
    const { upload: uploads = [], ...fields } = asked;
    const openKey = keyOfJob(asked, input);
    const home = asked.home ? homeFor(key, job.is.includes("READS")) : undefined;
    if (home)
        fields.home = btoa(home.path);
    if (asked.kit && !asked.own_home) // the page may not yet write to the kit's disk
        fields.own_home = btoa(job.is.includes("READS") ? OWN_HOME
            : key.slice(0, key.lastIndexOf("/")) + "/safelight-state");
    const { files, added } = memoryHomeFiles(key);
    uploads.forEach((file: Blob, i: number) =>
        Object.assign(files, { [RUN_FILE + "." + i]: file }));
    if (asked.text !== undefined && job.words.some((word) => word.includes("{text}")))
        files[RUN_FILE] = asked.text;
    const one: AppRun = {
        run: ++jobs.begun, errand: asked.errand, is: job.is, shared: job.is.includes("SHARED"), key,
        owner: memoryOwners().get(key) ?? key, movedAt: performance.now(),
        outlastsLock: job.is.includes("CARD") || job.is.includes("PUBLIC") ||
            Boolean(asked.download),
        session: jobs.session, name: fieldText(asked.roll || asked.what || asked.item || ""),
        disk64: asked.disk || asked.place || "", ended: false, stopped: false, state: "running",
        ended_s: 0, progress: "", warnings: [], warnings_omitted: 0, steps: [],
    };
    one.command = startCommand({
        args: argumentsOf(job, fields), input, files, added, scrypt: openKey?.scrypt,
        mayUseKeptListings: mayUseKeptListings(asked.errand, fields),
        hidden: asked.key_only ? keeperMountsApartFrom(key) : [],
        interactive: job.is.includes("GUIDED") || job.is.includes("STREAM"),
        onLine: (line, stream) => stream === "stderr" ? noteLine(one, line) : one.onReply?.(),
        onState: (state) => Object.assign(one, { state }) && noteChange(),
        onListing: (listed) => Object.assign(one, { listed }) && noteChange(),
        onShards: (listedShards) =>
            Object.assign(one, { listedShards, movedAt: performance.now() }) && noteChange(),
        onRestart: () => Object.assign(one, { warnings: [], progress: "" }) && noteChange(),
    });
    one.done = one.command.done.then((end: CommandResult) => {
        home?.release?.(end);
        dropIfDoubtful(one, end, openKey);
        return noteEnd(one, end);
    });
    jobs.runs.set(one.run, one);
    noteChange();
    return { run: one.run };
}

// ---- the routes ----

/** A run of this session, with its progress, and the files that it has left in memory (`kept`). */
export function hostRun(begun: { run?: number }) {
    const one = jobs.runs.get(begun.run ?? 0);
    return one?.session === jobs.session ? one : undefined;
}

async function runAnswer(fields: { run?: number }) {
    const one = hostRun(fields);
    if (one === undefined)
        return 404;
    await one.done;
    if (!one.shared && !one.is.includes("PAGE") && !one.kept?.[RUN_FILE])
        jobs.runs.delete(one.run);
    return one.session === jobs.session ? one.answer : 404;
}

/** Sends a request to a run with STREAM, and waits for the reply. */
async function exchange(fields: { run?: number }, input: string) {
    const one = hostRun(fields);
    if (!one?.command)
        return 410;
    one.command.write(input);
    await new Promise<void>((onReply) => Object.assign(one, { onReply }));
    return one.ended ? one.answer + "\n" : one.command.takeOutput();
}

function hostState() {
    const runs = [...jobs.runs.values()].filter((one) => one.shared && hostRun(one));
    const awaited = [...jobs.runs.values()].filter((one) =>
        hostRun(one) && !one.shared && !one.ended && !one.stopped);
    return {
        session: jobs.session, plugs: world.plugs, volume_changes: 0, windows: 1,
        warnings: jobs.warnings.splice(0), warnings_omitted: 0, working: isWorking("SHARED"),
        hidden_work: hiddenWork([...jobs.runs.values()]),
        journal_progress: awaited.filter((one) => one.journalProgress).pop()?.journalProgress,
        listed: awaited.filter((one) => one.listed !== undefined).pop()?.listed,
        practice: !isPractice && !isWorking("SHARED"), // It reloads the page.
        runs: runs.map((one) => ({ ...one, command: undefined, done: undefined, kept: undefined,
            answer: undefined })),
    };
}

async function passphraseAdvice(_fields: RouteRequest, input: string) {
    const errand = input === "" ? "suggest-passphrase" : "test-passphrase";
    const begun = startRun(Object.assign({ errand } as Fields, { session: jobs.session }),
        input + "\n");
    const text = typeof begun === "number" ? begun : await runAnswer(begun);
    const answer =
        answerOf<{ passphrase?: string, numbers?: string, weak?: boolean }>(String(text));
    return { drawn: answer.passphrase, drawn_numbers: answer.numbers, weak: answer.weak };
}

/** A route about one run. */
function onRun(act: (one: AppRun, input: string) => unknown) {
    return (fields: RouteRequest, input: string) => {
        const one = hostRun(fields);
        return one === undefined || act(one, input) === false ? 404 : 200;
    };
}

/** Each gives a status, the text of its reply, or an object. */
const ROUTES: Record<string, (fields: RouteRequest, input: string) => unknown> = {
    "/run": startRun, "/answer": runAnswer, "/state": hostState, "/passphrase": passphraseAdvice,
    "/lock": endSession, "/exchange": exchange,
    "/write": onRun((one, input) => one.command?.write(input)),
    "/forget": onRun((one) => one.ended && jobs.runs.delete(one.run)),
    "/stop": onRun(stopRun),
};

/** @param input for the command */
export async function post(route: string, fields: object, input = "") {
    const reply = await ROUTES[route](fields as RouteRequest, input);
    return typeof reply === "number" ? { status: reply, text: "" }
        : { status: 200, text: typeof reply === "string" ? reply : JSON.stringify(reply) };
}

// ---- what transport.ts has besides ----

export async function upload(files: Blob[]) {
    return files;
}

/** The file that an ended job has written as {file}. It is given once. */
export async function outputOf(begun: { run?: number }): Promise<Blob | undefined> {
    const file = hostRun(begun)?.kept?.[RUN_FILE];
    await post("/forget", begun);
    return file && new Blob([file]);
}

// ---- for the shell ----

/** @param flags any of which a running job has */
export function isWorking(...flags: string[]) {
    return [...jobs.runs.values()].some((one) => !one.ended &&
        flags.some((flag) => one.is.includes(flag)));
}

export function stopWaitingRuns(limitMs?: number) {
    jobs.runs.forEach((one) => stopIfWaiting(one, limitMs));
}

export function isPausedOnline() {
    return [...jobs.runs.values()].some((one) => !one.ended && one.state === "online");
}

/** Backups stay visible, and other shared runs go on unseen. The rest are stopped. */
function lockRun(one: AppRun) {
    one.behind_lock ||= !one.ended;
    if (one.behind_lock && one.outlastsLock && !(one.ended && one.superseded)) {
        one.session = jobs.session;
        return;
    }
    if (!one.shared || one.superseded) {
        stopRun(one);
        one.done?.then(() => jobs.runs.delete(one.run));
    }
}

/** With `stop`, no command keeps its key. */
function endSession(asked: RouteRequest) {
    closeKey(openKeyState().key);
    jobs.session++;
    jobs.warnings = [];
    jobs.runs.forEach(lockRun);
    stopWaitingRuns(asked.stop ? 0 : undefined);
    return 200;
}
