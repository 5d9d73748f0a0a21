// SPDX-License-Identifier: GPL-3.0-or-later
//
// Adds a keeper on a server to a setup checklist or to a production. `keeper try` reads the address
// and tests the server; remote_keeper_screens.ts has the screens. The address and the credentials
// reach each command on its standard input.

import { _ } from "../../common/language";
import { type Answer, type AnswerOf } from "../core/answers";
import { host } from "../core/host";
import { begin, type JobFields, type JobKey, run } from "../core/jobs";
import { bytesOf } from "../core/paths";
import { poll } from "../core/poll";
import { BACK, moment, within } from "../core/screen";
import { explainFailure } from "../people/parts";
import { type TriedServer } from "./answers";
import { labelSpelling } from "./countries";
import {
    askServerAddress, askServerFingerprint, askServerKind, askServerLogin, askServerName,
    labelsInUse, showKeeperAdded, showKeeperFilling,
} from "./remote_keeper_screens";

// A NewKeeper belongs to one journey, whose steps never run at the same time.
/* eslint-disable require-atomic-updates */

/** A login as the user enters it. It is only in this journey's memory. */
export interface ServerLogin {
    /** The text fields and the chosen key files, by their ids. */
    fields: Record<string, string>;
    keyFiles: Record<string, File | undefined>;
    server: Pick<TriedServer, "kind" | "host" | "account" | "missing">;
    /** The failure that the next screen explains. */
    failed?: ServerFailure;
}

export type ServerFailure = Answer & { kind?: string };

interface NewKeeper extends ServerLogin {
    /** As pasted, or a file or saved mail with an invitation. */
    address: string | Blob;
    /** As chosen, if the address does not show it. */
    kind: string;
    /** The label with the fingerprint that the user has compared. */
    pin: string;
    credentials: string | Blob;
}

/** A keeper of a status or of a checklist. Only the checklist's has `labels`. */
export interface KnownKeeper {
    name: string;
    place?: string;
    labels?: string;
    country?: string;
    operator?: string;
}

interface KeeperTarget {
    /** The key folder whose checklist gets the keeper. Without it, the production of `key` does. */
    setup?: string;
    key: JobKey;
    /** The checklist has this keeper already, without its address or credentials. */
    row?: KnownKeeper;
    list?: { keepers: KnownKeeper[] };
    invitation?: Blob;
}

const KEY_FILE_BYTES = 8192; // FILE_READ_MAX in credentials_parse.c

export function piped(text: string | Blob) {
    return new Blob([text]);
}

function readServerAddress(keeper: NewKeeper) {
    const { account = "", folder = "" } = keeper.fields;
    moment();
    return run("read-address", { kind: keeper.kind, account: bytesOf(account),
        path: bytesOf(folder), upload: piped(keeper.address) });
}

/** With a second login for writing, the first one only reads, so that no kit receives it. */
export async function credentialLines({ fields, keyFiles, server }: ServerLogin) {
    const values = { ...fields };
    for (const [id, file] of Object.entries(keyFiles))
        if (file) {
            const bytes = await file.slice(0, KEY_FILE_BYTES).arrayBuffer()
                .catch(() => new ArrayBuffer(0));
            values[id] = btoa(String.fromCharCode(...new Uint8Array(bytes))) || "unreadable";
        }
    const login = (prefix: string) =>
        ["user", "password", "key", "key-words", "access-key", "secret-key"]
            .filter((name) => values[prefix + name])
            .map((name) => name + "=" + values[prefix + name] + "\n");
    const writing = login("write-").map((line) => "write." + line);
    if (writing.length === 0)
        return login("").join("") || "\n";
    const user = server.kind === "webdav" ? ["user=" + (fields.account || server.account) + "\n"]
        : [];
    return [...user, ...login("").map((line) => "read." + line), ...writing].join("");
}

/** @param key of a production, whose network proxy is then used */
async function testServer(keeper: NewKeeper, key?: JobKey): Promise<TriedServer> {
    const address = await readServerAddress(keeper);
    if (address.exit !== 0)
        return address;
    keeper.credentials = keeper.server.kind === "keep" ? keeper.address
        : await within(credentialLines(keeper));
    for (;;) {
        moment(() => _("Testing the server. This can take a minute."));
        const answer = await run(key ? "test-server-with-key" : "test-server",
            { server: bytesOf(address.place + keeper.pin), upload: piped(keeper.credentials) },
            key);
        if (!answer.fingerprint || !await askServerFingerprint(answer))
            return answer;
        keeper.pin = (answer.kind === "sftp" ? ",host-key=" : ",pin=") + answer.fingerprint;
    }
}

/** Returns the answer of a successful test, or nothing if another address is needed. */
async function logInToServer(keeper: NewKeeper, key?: JobKey) {
    let server = await readServerAddress(keeper);
    if (server.missing?.includes("kind")) {
        keeper.kind = await askServerKind(server);
        if (keeper.kind === "")
            return undefined;
        server = await readServerAddress(keeper);
    }
    if (server.exit !== 0) {
        keeper.failed = server;
        return undefined;
    }
    keeper.server = server;
    while (await askServerLogin(keeper) !== BACK) {
        const answer = await testServer(keeper, key);
        keeper.failed = answer.exit === 0 ? undefined : answer;
        if (answer.exit === 0)
            return answer;
    }
    keeper.failed = undefined;
    return undefined;
}

/** After a lock or a closed window, Keepers shows the run. */
async function fillRemoteKeeper(job: JobFields, key: JobKey): Promise<AnswerOf<"add-server">> {
    const begun = await within(begin("add-server", job, key));
    if (!begun.run)
        return begun;
    await within(poll());
    const answer = await showKeeperFilling(begun.run);
    moment();
    await within(host.post("/forget", { run: begun.run }).then(poll));
    return answer;
}

/** Returns whether the keeper was added, and with `setup` the new checklist. */
async function saveRemoteKeeper(keeper: NewKeeper, tested: TriedServer,
    { setup, key, row }: KeeperTarget, others: KnownKeeper[]) {
    while (await askServerName(keeper, tested, others, row !== undefined) !== BACK) {
        const { fields } = keeper;
        const labels = (["country", "operator"] as const).map((name) => {
            const value = labelSpelling(fields[name], labelsInUse(name, others));
            // A checklist spells its disks' countries with hyphens.
            return value && "," + name + "=" + (setup ? value.replace(/ /g, "-") : value);
        }).join("");
        const job = { keeper: bytesOf(fields.keeper), server: bytesOf(tested.place + labels),
            upload: piped(keeper.credentials) };
        moment();
        const checklist = setup ? await run("setup-server", { ...job, setup }, key) : undefined;
        const filled = checklist ? undefined : await fillRemoteKeeper(job, key);
        keeper.failed = checklist ?? filled;
        if (keeper.failed?.exit === 0) {
            await showKeeperAdded(fields.keeper, checklist ?? await run("status", {}, key), filled);
            return { added: true, checklist };
        }
    }
    keeper.failed = undefined;
    return { added: false };
}

/** What a checklist knows of a keeper whose address or credentials it lacks. */
function fieldsOfKeeperRow(row?: KnownKeeper): Record<string, string> {
    const labels: string[] = (row?.labels || "").split(",").filter(Boolean);
    const names = labels.filter((label) => /^(country|operator)=/.test(label));
    const rest = labels.filter((label) => !names.includes(label));
    return { ...Object.fromEntries(names.map((label) => label.split(/=(.*)/))),
        keeper: row?.name || "",
        address: row?.place && !row.place.startsWith("keep:") ? [row.place, ...rest].join() : "" };
}

/** Returns the new checklist, if a keeper was added to one. */
export async function addRemoteKeeper(into: KeeperTarget) {
    moment();
    const before = into.list ? { ...into.list, exit: 0 } : await run("status", {}, into.key);
    if (before.exit !== 0)
        return explainFailure(() => _("No keeper was changed"), before).then(() => undefined);
    const all: KnownKeeper[] = before.keepers;
    const others = all.filter((one) => one.name !== into.row?.name);
    const known = fieldsOfKeeperRow(into.row);
    let failed: ServerFailure | undefined, dropped = into.invitation;
    for (;;) {
        const given = dropped || await askServerAddress(known.address, failed);
        if (given === BACK)
            return undefined;
        dropped = undefined;
        known.address = typeof given === "string" ? given : "";
        // A login is never carried over to another address.
        const keeper: NewKeeper = { fields: { ...known }, keyFiles: {}, kind: "", pin: "",
            server: { kind: "", host: "", account: "" }, credentials: "", address: given };
        const tested = await logInToServer(keeper, into.setup ? undefined : into.key);
        const saved = tested && await saveRemoteKeeper(keeper, tested, into, others);
        if (saved?.added)
            return saved.checklist;
        failed = keeper.failed;
    }
}
