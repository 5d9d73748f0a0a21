// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tasks of safelight.html: making a contact file, accepting an invitation, answering a request,
// and writing the key on paper. The C code (person.c, trustee.c) creates and validates all data.

import { part } from "../common/basics";
import { save } from "../common/hand_on";
import { date, day, digits } from "../common/language";
import {
    attempt, bdi, choose, complain, fileName, given, journeys, nameFilesAfter, plainDigits, press,
    put, said, show, unlessWrong,
} from "./screens";

const REQUESTS_MAX = 64; // SL_ARMOR_TEXTS_MAX

/** Replaces the errors that ask for another file, where the rest of the file is usable. */
const SKIP_REASONS = new Map([["cut", "damaged-request"], ["other-film", "foreign-request"]]);

export function field(id: string) {
    return part(id) as HTMLInputElement;
}

/**
 * Six numbers to compare, one beneath the other: in a row nobody knows at which side it begins.
 * The words beside them are what a terminal shows.
 */
function list(id: string, told: Map<string, string>) {
    const words = (told.get("words") || "").split(" ");
    part(id).textContent = "";
    (told.get("numbers") || "").split(" ").forEach((number, i) => {
        const line = document.createElement("li"), word = bdi(words[i]);
        const large = document.createElement("b");
        large.textContent = digits(number);
        word.lang = "en";
        line.append(large, " ", word);
        part(id).append(line);
    });
}

// ---- a passphrase, and the key file ----

/** Lock the key that the C has. Its file. Digits are one, whichever keyboard has them. */
async function lock() {
    const drawn = await attempt("page_suggest_passphrase");
    field("new").value = field("new-again").value = "";
    show("passphrase", () => {
        const numbers = (drawn.get("numbers") || "").split(" ").map(digits).join(" ");
        part("drawn").textContent = document.dir === "rtl" ? numbers : drawn.get("words") || "";
    });
    const told = await unlessWrong(async () =>
        field("new").value === field("new-again").value
            ? attempt("page_lock", plainDigits(field("new").value))
            : new Map([["wrong", "differ"]]));
    field("new").value = field("new-again").value = "";
    return told.get("key") || "";
}

/** @param newer there is an older one */
async function keep(key: string, newer: boolean) {
    const kept = part("key-kept") as HTMLButtonElement;
    // Two films, two files: no second one may take the first one's name and place.
    const number = 1000 + (crypto.getRandomValues(new Uint16Array(1))[0] || 0) % 9000;
    field("key-text").value = key;
    kept.disabled = true;
    show("key", () => { part("newer").hidden = !newer; });
    part("save-key").onclick = () => {
        save(key, fileName(`key-${number}`));
        kept.disabled = false;
    };
    part("key-copied").onclick = () => { kept.disabled = false; };
    await press("key-kept");
    field("key-text").value = "";
}

/**
 * Open the key file.
 * @param accepted an invitation has to lie in it
 */
export async function unlocked(accepted: boolean) {
    show("unlock");
    const key = await unlessWrong(async () => {
        const told = await attempt("page_unlock", await given(),
            plainDigits(field("pass").value));
        return accepted && !told.has("wrong") && !told.has("trustee")
            ? new Map([["wrong", "not-accepted"]]) : told;
    });
    nameFilesAfter(key.get("name") || "");
    field("pass").value = "";
}

// ---- paper ----

async function askBack(numbers: string[]) {
    const places = numbers.map((_number, i) => i);
    while (places.length > 3)
        places.splice(Math.floor(Math.random() * places.length), 1);
    const fields = places.map((place) => {
        const input = document.createElement("input");
        input.id = "number-" + place;
        input.inputMode = "numeric";
        input.autocomplete = "off";
        input.dir = "ltr";
        return input;
    });
    show("asked-back", () => {
        part("three-numbers").textContent = "";
        fields.forEach((input, i) => {
            const label = document.createElement("label");
            label.htmlFor = input.id;
            label.id = "label-" + input.id;
            part("three-numbers").append(label, input);
            put(label.id, said("number"), digits(places[i] + 1));
        });
    });
    const right = unlessWrong(async () => new Map(fields.every((input, i) =>
        plainDigits(input.value).trim() === numbers[places[i]]) ? [] : [["wrong", "not-same"]]));
    return Promise.race([right.then(() => true), press("see-again").then(() => false)]);
}

async function toPaper() {
    show("paper");
    if (!await choose())
        return;
    const numbers = ((await attempt("page_show_recovery_phrase")).get("paper") || "").split(" ");
    do {
        show("numbers", () => {
            part("all-numbers").textContent = "";
            for (const number of numbers) {
                const line = document.createElement("li"), shown = document.createElement("span");
                shown.textContent = digits(number); // which no printer gets: trustee.css
                line.append(shown);
                part("all-numbers").append(line);
            }
        });
        part("print-form").onclick = () => window.print();
        await press("written");
    } while (!await askBack(numbers));
    part("all-numbers").textContent = "";
}

journeys.set("recover", async () => {
    show("from-paper");
    await unlessWrong(async () => attempt("page_recover", field("typed-numbers").value));
    field("typed-numbers").value = "";
    await keep(await lock(), false);
    show("back");
});

// ---- a card ----

/** @param trustee otherwise the person only receives files, as a lawyer does */
async function makeCard(trustee: boolean) {
    for (const text of document.querySelectorAll("[data-for]"))
        (text as HTMLElement).hidden =
            (text.getAttribute("data-for") === "trustee") !== trustee;
    show("name");
    const card = await unlessWrong(async () =>
        attempt("page_create_identity", field("called").value.trim()));
    nameFilesAfter(field("called").value);
    await keep(await lock(), false);
    await toPaper();
    field("card-text").value = card.get("card") || "";
    // A trustee compares the invitation's code instead, which covers the contact file too.
    part("card-code").toggleAttribute("open", !trustee);
    show("card", () => list("card-words", card));
}

journeys.set("card", () => makeCard(true));
journeys.set("receive", () => makeCard(false));

// ---- an invitation ----

journeys.set("accept", async () => {
    await unlocked(false);
    show("invitation");
    let file = new Uint8Array();
    const invited = await unlessWrong(async () => {
        file = await given();
        return attempt("page_read_invitation", file);
    });
    nameFilesAfter(invited.get("name") || "");
    const requests = await readRequests(file);
    part("stay").hidden = !requests.some(answerable);
    show("invited", () => list("invited-words", invited));
    if (!await choose()) {
        show("nothing", () => {
            put("nothing-what", said("declined"));
            put("nothing-why", said("declined-why"));
        });
        return;
    }
    const answers = await askEach(requests, true);
    const accepted = await attempt("page_accept");
    await keep(accepted.get("key") || "", true);
    field("accepted-text").value = [accepted.get("text"), ...answers.map((a) => a.text)].join("");
    const postponed = answers.length < requests.filter(answerable).length;
    part("with-answers").hidden = answers.length === 0;
    part("answer-later").hidden = !postponed;
    part("delete-invitation").hidden = postponed;
    show("accepted", () => put("any-of", said(invited.get("need") === "1" ? "alone" : "any-of"),
        digits(invited.get("need") || 0), digits(invited.get("count") || 0)));
});

// ---- a request ----

/** What the author of a statement signed. The person who asks chose none of it. */
function showStatement(asked: Map<string, string>) {
    const name = asked.has("by-maker") ? said("the-maker") : asked.get("author") || "";
    const written = new Date(Number(asked.get("written")) * 1000);
    const dated = written.getTime() > 0 && written.getUTCFullYear() <= 9999;
    put("ask-what", said(asked.has("maker") ? "statement-maker" : "statement"));
    put("statement-author", "%s", name || said("unknown"));
    put("statement-day", dated ? day(written.toISOString().slice(0, 10)) : said("unknown"));
    put("statement-name", "%s", "text-" + asked.get("statement"));
    part("statement-unknown").hidden = name !== "";
    part("statement-key").hidden = !asked.has("author-words");
    list("statement-words", new Map(["words", "numbers"].map((what) =>
        [what, asked.get("author-" + what) || ""])));
}

function question(asked: Map<string, string>) {
    const until = Number(asked.get("expires")), statement = asked.has("statement");
    for (const id of ["statement", "ask-claim", "opens-statement"])
        part(id).hidden = !statement;
    part("opens-locker").hidden = statement;
    part("ask-later").hidden = !asked.has("later");
    if (statement)
        showStatement(asked);
    else
        put("ask-what", said(asked.has("maker") ? "ask-maker" : "ask"), asked.get("locker") || "");
    put("ask-why", "%s", asked.get("reason") || "");
    put("ask-until", until === 0 ? said("no-end") : date(new Date(until * 1000)));
    list("ask-words", asked);
}

interface UnlockRequest {
    /** what page_read_request reported */
    details: Map<string, string>;
    /** makes this the one to answer */
    select: () => Promise<Map<string, string>>;
}

function answerable(request: UnlockRequest) {
    return !request.details.has("wrong");
}

/** Every request in a file, valid or not. A request that a mail repeats counts once. */
async function readRequests(file: Uint8Array) {
    const now = String(Math.floor(Date.now() / 1000));
    const requests: Map<string | number, UnlockRequest> = new Map();
    for (let index = 0; index < REQUESTS_MAX; index++) {
        const select = () => attempt("page_read_request", file, now, String(index));
        const details = await select();
        if (details.has("end"))
            break;
        requests.set(details.get("words") || index, { details, select });
    }
    return [...requests.values()];
}

/**
 * Shows each request in turn, and returns the answers to those that were decided.
 * @param onCall the trustee is speaking with the administrator
 */
async function askEach(requests: UnlockRequest[], onCall: boolean) {
    const answers = [];
    part("ask-on-call").hidden = !onCall;
    part("ask-call").hidden = onCall;
    for (const [index, { details, select }] of requests.entries()) {
        const showPosition = (id: string) => {
            part(id).hidden = requests.length === 1;
            put(id, said("position"), digits(index + 1), digits(requests.length));
        };
        let wrong = details.get("wrong");
        if (!wrong) {
            show("ask", () => {
                showPosition("ask-position");
                question(details);
            });
            const yes = await Promise.race([choose(), press("later")]);
            if (yes === undefined)
                continue;
            const selected = await select();
            const answer = selected.has("wrong") ? selected
                : await attempt("page_answer_request", yes ? "yes" : "");
            wrong = answer.get("wrong");
            if (!wrong)
                answers.push({ yes, text: answer.get("text") });
        }
        if (wrong) {
            show("unanswerable", () => showPosition("unanswerable-position"));
            complain(SKIP_REASONS.get(wrong) || wrong);
            await press("skip");
        }
    }
    return answers;
}

journeys.set("answer", async () => {
    await unlocked(true);
    show("request");
    let requests: UnlockRequest[] = [];
    await unlessWrong(async () => {
        const file = await given();
        requests = await readRequests(file);
        if (requests.length === 0) // the error says what the file is instead
            return attempt("page_read_request", file, "0", "0");
        return (requests.find(answerable) || requests[0]).details;
    });
    const answers = await askEach(requests, false);
    if (answers.length === 0) {
        show("nothing", () => {
            put("nothing-what", said("unanswered"));
            put("nothing-why", said("unanswered-why"));
        });
        return;
    }
    const heading = answers.length > 1 ? "answers" : answers[0].yes ? "yes" : "no";
    field("answer-text").value = answers.map((answer) => answer.text).join("");
    show("answered", () => put("answered-what", said(heading)));
});

// ---- an order ----

function showOrder(order: Map<string, string>) {
    const trustees = order.has("need"), count = Number(order.get("count") || 1);
    const need = digits(order.get("need") || 0);
    put("order-what", said(trustees ? "order-trustees" : "order-maker"), order.get("who-1") || "");
    put("order-means", said(trustees ? "order-gives" : "order-names"), need, digits(count));
    part("ordered").textContent = "";
    for (let i = 1; i <= count; i++) {
        const name = document.createElement("h2"), words = document.createElement("ol");
        name.append(bdi(order.get("who-" + i) || ""));
        words.className = "words";
        words.id = "ordered-" + i;
        part("ordered").append(name, words);
        list(words.id, new Map(["words", "numbers"].map((what) =>
            [what, order.get(what + "-" + i) || ""])));
    }
}

journeys.set("order", async () => {
    await unlocked(true);
    show("order");
    const order = await unlessWrong(async () => attempt("page_read_motion", await given()));
    show("ordering", () => showOrder(order));
});
