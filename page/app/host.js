// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stands in for the window's server (src/programs/web/), so that the screens of page/web/ also run
// in the app. post() answers the same routes, and runner.js runs each job's command.
"use strict";

/* global answerOf, draw, hear, homeFor, keepMemoryHome, memoryHomeFiles, memoryOwners, part,
   startCommand, textOf, world */
/* exported addJobs, endSession, hostRun, isKnown, isPausedOnline, isWorking, lookAround, outputOf,
   upload */

/**
 * A row of src/programs/web/job_table.c, or one that only the app has. There are two more flags.
 * GUIDED: standard input stays open. READS: it changes no key folder or keeper.
 * @typedef {{is: string[], words?: string[]}} Job
 */

const RUN_FILE = "/run/file"; // {file} and {text}; with a number behind it, an {upload}
const OWN_HOME = "/home/safelight"; // {home}

const host = {
    session: 1, begun: 0,
    jobs: /** @type {Map<string, Job>} */ (new Map()),
    runs: /** @type {Map<number, Told>} */ (new Map()),
    warnings: /** @type {string[]} */ ([]), // of runs that are not shared, until they are heard
    changed: false,
};

/**
 * Adds jobs, or flags to known ones.
 * @param {Object<string, Job>} jobs
 */
function addJobs(jobs) {
    for (const [name, job] of Object.entries(jobs)) {
        const known = host.jobs.get(name);
        host.jobs.set(name, { ...known, ...job, is: [...known?.is || [], ...job.is] });
    }
}

addJobs(JSON.parse(part("jobs").textContent || ""));
addJobs({
    "unlock": { is: ["READS"] },
    "suggest-passphrase": { is: ["KEYLESS"], words: ["passphrase", "suggest"] },
    "test-passphrase": { is: ["KEYLESS"], words: ["passphrase", "test"] },
});

/** Redraws soon. Many changes at once cost one redraw. */
function noteChange() {
    if (host.changed)
        return;
    host.changed = true;
    setTimeout(() => {
        host.changed = false;
        hear();
    }, 50);
}

// ---- from a job to a command ----

/** @param {string} base64 */
function fieldText(base64) {
    return textOf(Uint8Array.from(atob(base64), (c) => c.charCodeAt(0)));
}

/**
 * As append_contact_args() does: one ALIAS=FILE for each uploaded contact file.
 * @param {Told} fields
 */
function contactWords(fields) {
    return Object.keys(fields).filter((name) => /^alias\d+$/.test(name))
        .map((name) => "{" + name + "}={upload" + name.slice("alias".length) + "}");
}

/**
 * As append_repeated_arg() does: an argument with {each} is repeated for each0, each1 and so on.
 * @param {string} argument
 * @param {Told} fields
 */
function repeatedArgument(argument, fields) {
    return !argument.includes("{each}") ? [argument] : Object.keys(fields)
        .filter((name) => /^each\d+$/.test(name))
        .map((name) => argument.replace("{each}", "{" + name + "}"));
}

/**
 * As web_job_build_command() does. {name?} omits its argument if that field is absent or empty.
 * @param {Job} job
 * @param {Told} fields
 */
function argumentsOf(job, fields) {
    /** @type {Object<string, string>} */
    const own = { text: RUN_FILE, file: RUN_FILE, home: OWN_HOME };
    const fill = (/** @type {string} */ word) => word.replace(/\{(\w+)\??\}/g, (all, name) =>
        /^upload\d*$/.test(name) ? RUN_FILE + "." + Number(name.slice(6))
            : own[name] ?? fieldText(fields[name]));
    const [verb, ...words] = (job.words || []).filter((word) =>
        [...word.matchAll(/\{(\w+)\?\}/g)].every(([, name]) => fields[name]));
    const key = fields.kit ? ["--home={own_home}", "--kit={kit}"].map(fill)
        : ["home", "production"].filter((name) => fields[name])
            .map((name) => "--" + name + "=" + fieldText(fields[name]));
    if (job.is.includes("PIPED")) // no pipe is needed: the upload is only in the worker's memory
        words.forEach((word, i) => { words[i] = word.replace(/(^|[:@])-$/, "$1{upload}"); });
    const none = words.includes("--no-passphrase");
    return [verb, "--json", "--progress=json", ...none ? [] : ["--passphrase-fd=0"],
        ...job.is.includes("KEYLESS") ? [] : key,
        ...words.flatMap((word) => word === "{contacts}" ? contactWords(fields)
            : repeatedArgument(word, fields)).map(fill)];
}

/**
 * @param {Told} one
 * @param {string} line of standard error
 */
function noteLine(one, line) {
    const told = answerOf(line);
    if (told.task !== undefined)
        one.progress = line;
    else if (told.say === "warning" && one.shared)
        one.warnings.push(line);
    else if (told.say === "warning" && one.session === host.session)
        host.warnings.push(line);
    else if (told.say === undefined && Object.keys(told).length > 1)
        one.steps.push(JSON.parse(line));
    noteChange();
}

/**
 * @param {Told} one
 * @param {Told} end what runner.js says
 */
function noteEnd(one, end) {
    keepMemoryHome(one.key, end.kept, end.removed);
    Object.assign(one, {
        ended: true, ended_s: Math.floor(Date.now() / 1000), kept: end.kept, command: undefined,
        answer: end.crash ? JSON.stringify({ exit: -1, crash: end.crash }) : end.stdout,
    });
    // Results from before a lock are shown again to whoever knows the same key's passphrase,
    // or types the same recovery phrase.
    if (one.is.includes("UNLOCKS") && end.exit === 0 && one.session === host.session)
        for (const other of host.runs.values())
            if (other.shared && other.owner === one.owner)
                other.session = host.session;
    noteChange();
}

/**
 * @param {Told} asked
 * @param {string} input
 */
function startRun(asked, input) {
    if (asked.session !== host.session)
        return 410;
    const job = host.jobs.get(asked.errand);
    if (job?.words === undefined)
        return 400;
    const key = atob(asked.kit || asked.home || "");
    const { upload: uploads = [], ...fields } = asked;
    const home = asked.home && homeFor(key, job.is.includes("READS"));
    if (home)
        fields.home = btoa(home.path);
    if (asked.kit && !asked.own_home) // the page may not yet write to the kit's disk
        fields.own_home = btoa(job.is.includes("READS") ? OWN_HOME
            : key.slice(0, key.lastIndexOf("/")) + "/safelight-state");
    /** @type {Told} */
    const files = memoryHomeFiles(key);
    uploads.forEach((/** @type {Blob} */ file, /** @type {number} */ i) =>
        Object.assign(files, { [RUN_FILE + "." + i]: file }));
    if (asked.text !== undefined && job.words.some((word) => word.includes("{text}")))
        files[RUN_FILE] = asked.text;
    /** @type {Told} */
    const one = {
        run: ++host.begun, errand: asked.errand, is: job.is, shared: job.is.includes("SHARED"), key,
        owner: memoryOwners.get(key) ?? key,
        session: host.session, name: fieldText(asked.roll || asked.what || ""),
        disk64: asked.disk || asked.place || "", ended: false, stopped: false, state: "running",
        progress: "", warnings: [], warnings_omitted: 0, steps: [],
    };
    one.command = startCommand({
        args: argumentsOf(job, fields), input, files, interactive: job.is.includes("GUIDED"),
        onLine: (line, stream) => stream === "stderr" && noteLine(one, line),
        onState: (state) => Object.assign(one, { state }) && noteChange(),
    });
    one.done = one.command.done.then((/** @type {Told} */ end) => {
        home?.release();
        return noteEnd(one, end);
    });
    host.runs.set(one.run, one);
    noteChange();
    return { run: one.run };
}

// ---- the routes ----

/**
 * A run of this session, with its progress, and the files that it has left in memory (`kept`).
 * @param {Told} begun
 */
function hostRun(begun) {
    const one = host.runs.get(begun.run);
    return one?.session === host.session ? one : undefined;
}

/** @param {Told} fields */
async function runAnswer(fields) {
    const one = hostRun(fields);
    if (one === undefined)
        return 404;
    await one.done;
    if (!one.shared && !one.is.includes("PAGE") && !one.kept?.[RUN_FILE])
        host.runs.delete(one.run);
    return one.session === host.session ? one.answer : 404;
}

function hostState() {
    const runs = [...host.runs.values()].filter((one) => one.shared && hostRun(one));
    return {
        session: host.session, plugs: world.plugs, volume_changes: 0, windows: 1,
        warnings: host.warnings.splice(0), warnings_omitted: 0,
        runs: runs.map((one) => ({ ...one, command: undefined, done: undefined, kept: undefined,
            answer: undefined })),
    };
}

/**
 * @param {Told} fields
 * @param {string} input
 */
async function passphraseAdvice(fields, input) {
    const errand = input === "" ? "suggest-passphrase" : "test-passphrase";
    const begun = startRun({ errand, session: host.session }, input + "\n");
    const text = typeof begun === "number" ? begun : await runAnswer(begun);
    const answer = answerOf(String(text));
    return { drawn: answer.passphrase, weak: answer.weak };
}

/**
 * A route about one run.
 * @param {(one: Told, input: string) => any} act
 * @returns {(fields: Told, input: string) => number}
 */
function onRun(act) {
    return (fields, input) => {
        const one = hostRun(fields);
        return one === undefined || act(one, input) === false ? 404 : 200;
    };
}

/**
 * Each gives a status, the text of its reply, or an object.
 * @type {Object<string, (fields: Told, input: string) => any>}
 */
const ROUTES = {
    "/run": startRun, "/answer": runAnswer, "/state": hostState, "/passphrase": passphraseAdvice,
    "/write": onRun((one, input) => one.command?.write(input)),
    "/forget": onRun((one) => one.ended && host.runs.delete(one.run)),
    "/stop": onRun((one) => {
        if (!one.stopped) // a second Ctrl-C would end it before it has said what is kept
            one.command?.stop();
        one.stopped = true;
    }),
};

/**
 * @param {string} route
 * @param {Told} fields
 * @param {string} [input] for the command
 * @returns {Promise<{status: number, text: string}>}
 */
async function post(route, fields, input = "") {
    const reply = await ROUTES[route](fields, input);
    return typeof reply === "number" ? { status: reply, text: "" }
        : { status: 200, text: typeof reply === "string" ? reply : JSON.stringify(reply) };
}

// ---- what transport.js has besides ----

/**
 * @param {Blob[]} files
 * @returns {Promise<any>}
 */
async function upload(files) {
    return files;
}

/**
 * The file that an ended job has written as {file}. It is given once.
 * @param {Told} begun
 * @returns {Promise<Blob | undefined>}
 */
async function outputOf(begun) {
    const file = hostRun(begun)?.kept?.[RUN_FILE];
    await post("/forget", begun);
    return file && new Blob([file]);
}

/** folders.js keeps `world.disks` and `world.keys` up to date. */
async function lookAround() {
    draw();
}

function isKnown() {
    return true;
}

// ---- for the shell ----

/** @param {...string} flags any of which a running job has */
function isWorking(...flags) {
    return [...host.runs.values()].some((one) => !one.ended &&
        flags.some((flag) => one.is.includes(flag)));
}

function isPausedOnline() {
    return [...host.runs.values()].some((one) => !one.ended && one.state === "online");
}

/** Shared runs go on, unseen. The others are stopped, and their workers take their keys along. */
function endSession() {
    for (const one of host.runs.values())
        if (!one.shared) {
            one.command?.stop();
            host.runs.delete(one.run);
        }
    host.session++;
    host.warnings = [];
}
