// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen before each card: its name, its contents, and the question about it (PAGE-2, PAGE-8).

import { make } from "../common/dom";
import { _ } from "../common/language";
import {
    cardFacts, cardNotices, cardPicture, clipsOf, hasNotices, type RollChoice, rollFields,
    typedRoll,
} from "../ui/backup/card_parts";
import { cardQuestion, folderQuestion, questionForm } from "../ui/backup/card_question";
import { areClipsNotNeeded, lostClipsChoice } from "../ui/backup/lost_clips";
import { proxyChoice } from "../ui/backup/proxy_choice";
import { proposedRollName } from "../ui/backup/roll_names";
import { back } from "../ui/core/controls";
import { begin, ending } from "../ui/core/jobs";
import { type Key } from "../ui/core/keys";
import { small, soft, tile, wrong } from "../ui/core/parts";
import { type Back, BACK, draw, type View, within } from "../ui/core/screen";
import { noAlias, say } from "../ui/core/text";
import { type Disk } from "../ui/core/world";
import { PERSONAL_FILE, SOUND_FILE, VIDEO_FILE } from "../ui/footage/extensions";
import { type CardAnswer, type CardTraits } from "../ui/shoot/cards";
import {
    cardListing, completeCard, findReaderOf, mayShowNames, noteChosenCard,
} from "./backup_card";
import { hasClipName } from "./card_files";
import { isPartOfEarlierFolder, noteSubfolders } from "./card_subfolders";
import {
    allFolders, type Contents, contentsFacts, contentsOf, subfolderHint,
} from "./folder_listing";
import { type Folder } from "./folders";
import { librariesIn, linksNote, mayHaveLinks } from "./hidden_links";
import { addJobs } from "./job_table";

addJobs({ "describe-card": { is: ["KEYLESS"], words: ["cards", "--only={disk}"] } });

type Description = Partial<Disk>;

/** What is known about the chosen folder before its form appears. */
interface Survey {
    found: Description;
    contents: Contents;
    /** Its form shows only the clips. */
    isCard: boolean;
    /** It is inside a folder that was chosen earlier, and is not backed up. */
    isPart: boolean;
    libraries: string[];
    mayHaveLinks: boolean;
}

/** A camera has one or two top folders with clips. A recorder may have more, but few files. */
const CARD_FOLDERS_MAX = 2, RECORDER_FILES_MAX = 500;

/** An old disk may have a camera's folder among its own. */
function isPlainCard(found: Description, files: File[], { folders, count }: Contents) {
    const withClips = [...folders.values()].filter((top) =>
        allFolders(top).some((folder) => folder.files.some(hasClipName)));
    return found.card === true && !found.own_folders &&
        !files.some(({ name }) => PERSONAL_FILE.test(name)) &&
        (withClips.length <= CARD_FOLDERS_MAX || count <= RECORDER_FILES_MAX);
}

async function survey(card: Folder): Promise<Survey> {
    const { files = [] } = card, contents = await contentsOf(card.chosen, files);
    // If this fails, the offload counts the clips, and the question is asked again with its count.
    const { plugged = [] } = await begin("describe-card", { disk: card.path }).then(ending);
    const found = plugged[0] ?? {}, libraries = librariesIn(contents);
    noteSubfolders(contents);
    return { found, contents, libraries, mayHaveLinks: mayHaveLinks(files),
        isCard: libraries.length === 0 && isPlainCard(found, files, contents),
        isPart: isPartOfEarlierFolder(contents) };
}

function traitsOf(card: Folder, found: Description): CardTraits {
    const hasVideo = (card.files ?? []).some(({ name }) => VIDEO_FILE.test(name));
    const kind = [found.card_type, hasVideo].join();
    return { kind, contents: [kind, found.roll, card.files?.length, found.bytes].join() };
}

/** Without a reel name in the clips' names, the command suggests their date. */
function reelOf({ roll = "" }: Description) {
    return /^\D/.test(roll) ? roll : undefined;
}

function rollChoice(card: Folder, shown: Survey, to: RollChoice,
    reply: CardAnswer["reply"]): RollChoice {
    const { found, contents, isCard } = shown;
    // Files that only the handle has shown were not in the list that the user has answered for.
    const stands = reply === "unsure" || card.unlisted?.unreadable.length === 0;
    return { ...to,
        traits: { ...traitsOf(card, found),
            folder: isFolderReply(reply) ? card.chosen : undefined },
        answer: stands ? { reply, roll: to.roll, clips: clipsOf(found),
            files: isCard ? undefined : contents.count,
            sawNotices: hasNotices(found.notice_messages) } : undefined };
}

function isFolderReply(reply: CardAnswer["reply"]) {
    return reply === "folder" || reply === "local";
}

function contentsView(card: Folder, shown: Survey) {
    const { isCard, contents, libraries } = shown;
    // A folder of loose clips looks like a recorder's card.
    return [isCard ? cardListing(card) : [cardListing(card, contents), subfolderHint(contents)],
        (!isCard || contents.folders.size === 0) &&
            linksNote(mayShowNames(card) ? libraries : [], shown.mayHaveLinks)];
}

/** @param key none for a further card of the running backup */
export function cardForm(card: Folder, key: Key | undefined, locker: string | undefined,
    done: (to: RollChoice | Back) => void): View {
    let problem: View = () => "", busy = false, surveyed: Survey | undefined;
    let reader: FileSystemDirectoryHandle | undefined;
    const identity = Symbol(), hasClips = (card.files ?? []).some(({ name }) =>
        VIDEO_FILE.test(name) || SOUND_FILE.test(name));
    noteChosenCard(card);
    Promise.all([survey(card), findReaderOf(card)]).then((both) => {
        [surveyed, reader] = both;
        draw();
    });
    const answer = async (reply: CardAnswer["reply"], shown: Survey) => {
        if (busy)
            return undefined;
        const to = typedRoll("roll", key);
        busy = to.roll !== "";
        problem = () => to.roll === "" && noAlias();
        draw();
        const result = busy &&
            await within(completeCard(card, isFolderReply(reply), reader)).finally(() => {
                busy = false;
                reader = undefined; // Another attempt uses the dialog.
            });
        if (result === "other")
            problem = () =>
                _("That is another folder, or it cannot be read. Choose the same card.");
        if (typeof result === "object")
            problem = () => say(_("%s has changed. Close the program that uses it. Then click “Back”, and choose the folder again."),
                mayShowNames(card) ? result.changed : "…");
        return result !== "same" ? draw() : done({ ...rollChoice(card, shown, to, reply),
            clipsNotNeeded: areClipsNotNeeded(shown.found, identity) });
    };
    const filled = (shown: Survey) => {
        const { found, contents, isCard, isPart } = shown;
        const roll = proposedRollName(traitsOf(card, found), reelOf(found), card.chosen);
        return questionForm("roll-form", () => !isPart && answer("yes", shown),
            make("div row wrap", {}, isCard ? cardPicture(roll) : tile("folder"),
                make("h2 title grow", { id: "card-counts" }, !isCard ? contentsFacts(contents)
                    : cardFacts({ clips: clipsOf(found), bytes: contents.bytes })),
                rollFields("roll", key, { roll, locker })),
            contentsView(card, shown), cardNotices(found.notice_messages),
            lostClipsChoice(found, identity), proxyChoice(card.path, identity, hasClips),
            wrong(problem()),
            isPart ? folderQuestion((reply) => answer(reply, shown))
                : cardQuestion((reply) => answer(reply, shown), isCard),
            small(busy ? _("Looking into the folder.")
                : !reader && _("The browser then asks for the same card once more.")));
    };
    return () => [make("section card waiting first", { "aria-busy": String(busy || !surveyed) },
        surveyed ? filled(surveyed) : soft(_("Looking into the folder."))),
    back(() => done(BACK))];
}
