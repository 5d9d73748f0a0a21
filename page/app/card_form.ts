// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one screen before each card: its name, its clips, and the question about it (PAGE-2, PAGE-8).

import { make } from "../common/dom";
import { _ } from "../common/language";
import {
    cardFacts, cardNotices, cardPicture, clipsOf, hasNotices, type RollChoice, rollFields,
    typedRoll,
} from "../ui/backup/card_parts";
import { cardQuestion, questionForm } from "../ui/backup/card_question";
import { areClipsNotNeeded, lostClipsChoice } from "../ui/backup/lost_clips";
import { proxyChoice } from "../ui/backup/proxy_choice";
import { proposedRollName } from "../ui/backup/roll_names";
import { back } from "../ui/core/controls";
import { begin, ending } from "../ui/core/jobs";
import { type Key } from "../ui/core/keys";
import { small, soft, wrong } from "../ui/core/parts";
import { type Back, draw, type View, within } from "../ui/core/screen";
import { noAlias } from "../ui/core/text";
import { type Disk } from "../ui/core/world";
import { SOUND_FILE, VIDEO_FILE } from "../ui/footage/extensions";
import { type CardAnswer, type CardTraits } from "../ui/shoot/cards";
import { cardListing, completeCard, findReaderOf, noteChosenCard } from "./backup_card";
import { type Folder } from "./folders";
import { addJobs } from "./job_table";

addJobs({ "describe-card": { is: ["KEYLESS"], words: ["cards", "--only={disk}"] } });

type Description = Partial<Disk>;

function traitsOf(card: Folder, found: Description): CardTraits {
    const hasVideo = (card.files ?? []).some(({ name }) => VIDEO_FILE.test(name));
    const kind = [found.card_type, hasVideo].join();
    return { kind, contents: [kind, found.roll, card.files?.length, found.bytes].join() };
}

/** Without a reel name in the clips' names, the command suggests their date. */
function reelOf({ roll = "" }: Description) {
    return /^\D/.test(roll) ? roll : undefined;
}

/** @param key none for a further card of the running backup */
export function cardForm(card: Folder, key: Key | undefined, locker: string | undefined,
    done: (to: RollChoice | Back) => void): View {
    let problem: View = () => "", busy = false, found: Description | undefined;
    let reader: FileSystemDirectoryHandle | undefined;
    const identity = Symbol(), hasClips = (card.files ?? []).some(({ name }) =>
        VIDEO_FILE.test(name) || SOUND_FILE.test(name));
    noteChosenCard(card);
    // If this fails, the offload counts the clips, and the question is asked again with its count.
    Promise.all([begin("describe-card", { disk: card.path }).then(ending), findReaderOf(card)])
        .then(([{ plugged = [] }, handle]) => {
            found = plugged[0] ?? {};
            reader = handle;
            draw();
        });
    const answer = async (reply: CardAnswer["reply"], shown: Description) => {
        if (busy)
            return undefined;
        const to = typedRoll("roll", key);
        busy = to.roll !== "";
        problem = () => to.roll === "" && noAlias();
        draw();
        const result = busy && await within(completeCard(card, reader)).finally(() => {
            busy = false;
            reader = undefined; // Another attempt uses the dialog.
        });
        if (result === "other")
            problem = () =>
                _("That is another folder, or it cannot be read. Choose the same card.");
        // Files that only the handle has shown were not in the list that the user has answered for.
        const stands = reply === "unsure" || card.unlisted?.unreadable.length === 0;
        return result !== "same" ? draw() : done({ ...to, traits: traitsOf(card, shown),
            clipsNotNeeded: areClipsNotNeeded(shown, identity),
            answer: stands ? { reply, roll: to.roll, clips: clipsOf(shown),
                sawNotices: hasNotices(shown.notice_messages) } : undefined });
    };
    const filled = (shown: Description) => {
        const roll = proposedRollName(traitsOf(card, shown), reelOf(shown));
        return questionForm("roll-form", () => answer("yes", shown),
            make("div row wrap", {}, cardPicture(roll), make("h2 title grow", { id: "card-counts" },
                cardFacts({ clips: clipsOf(shown), bytes: shown.bytes ??
                    (card.files ?? []).reduce((sum, file) => sum + file.size, 0) })),
            rollFields("roll", key, { roll, locker })),
            cardListing(card), cardNotices(shown.notice_messages), lostClipsChoice(shown, identity),
            proxyChoice(card.path, identity, hasClips), wrong(problem()),
            cardQuestion((reply) => answer(reply, shown)),
            small(busy ? _("Looking into the folder.")
                : !reader && _("The browser then asks for the same card once more.")));
    };
    return () => [make("section card waiting first", { "aria-busy": String(busy || !found) },
        found ? filled(found) : soft(_("Looking into the folder."))), back(done)];
}
