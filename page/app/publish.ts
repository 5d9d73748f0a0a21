// SPDX-License-Identifier: GPL-3.0-or-later
//
// The app's part of Publish: the user chooses each folder and file in the browser's dialog.

import { _ } from "../common/language";
import { actions, back, fileButton } from "../ui/core/controls";
import { big, heading, wrong } from "../ui/core/parts";
import { bytesOf } from "../ui/core/paths";
import { type Back, BACK, question, type View, within } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { type PublishHost } from "../ui/publish/host";
import { pathOnCard } from "./card_files";
import { askFolder } from "./folder_screens";
import { dropFolder, type Folder, folders } from "./folders";
import { addJobs } from "./job_table";
import { setFolder } from "./runner";

/** No release has these files (RELEASE-6). */
const MAC_FILE = /(^|\x2f)\._[^\x2f]*$/;

// Their text is never an upload, because a browser may save a Blob in its profile.
addJobs(Object.fromEntries(["letter", "own-letter", "release", "withdrawal"]
    .flatMap((job) => [job, "try-" + job]).concat("statement")
    .map((job) => [job, { is: ["TYPED"] }])));

/** What is written there is not encrypted, and is given to strangers. */
export function refusePrivate({ found, name }: Folder) {
    return found.keepers.length + found.homes.length + found.kits.length > 0 &&
        say(_("%s holds a key or a backup. Choose another folder."), name);
}

/** @param isPrivate refuses a folder that a cloud service copies */
export async function chooseFolder(view: View, isPrivate = false) {
    const disk = await askFolder("publish-folder", view,
        { write: true, refuse: refusePrivate, isPrivate: () => isPrivate });
    return disk === BACK ? BACK : disk.path;
}

/** Chromium gives "" for a name that is not UTF-8, which the command refuses. */
async function visiblePaths(folder: FileSystemDirectoryHandle, above = ""): Promise<string[]> {
    const paths = [];
    for await (const one of folder.values())
        if (one.name !== "")
            paths.push(one.kind === "file" ? [above + one.name]
                : await visiblePaths(one, above + one.name + "/"));
    return paths.flat();
}

async function whyIncomplete(handle: FileSystemDirectoryHandle, files: File[]):
    Promise<View | undefined> {
    const paths = await within(visiblePaths(handle).catch(() => undefined));
    if (!paths)
        return () => _("That folder cannot be read. Is its disk plugged in?");
    const visible = new Set(paths), listed = new Set(files.map(pathOnCard));
    if (paths.some((path) => !listed.has(path)))
        return () => _("That is another folder. Choose the same folder as before.");
    const hidden = [...listed].find((path) => !visible.has(path) && !MAC_FILE.test(path));
    return hidden === undefined ? undefined : () =>
        say(_("Rename or remove %s. Use only Latin letters, digits and hyphens, without spaces."),
            hidden);
}

/**
 * The command needs a handle to write the signatures, but a handle hides some names, among them
 * ordinary Persian ones. Only the browser's list of the files shows those (RELEASE-1).
 */
async function requireAllFiles(path: string): Promise<true | Back> {
    const folder = folders().find((one) => one.path === path);
    if (!folder?.handle) // It was chosen as a list.
        return true;
    for (let problem: View | undefined; ;) {
        const shown = problem;
        const list = await askFolder("publish-list", () => [
            heading(say(_("Choose the folder %s once more"), folder.chosen)),
            big(_("The browser hides some files the first time. Safelight checks that none is left out.")),
            wrong(shown?.())], { hiddenNames: true });
        if (list === BACK)
            return BACK;
        dropFolder(list);
        problem = await whyIncomplete(folder.handle, list.files ?? []);
        if (!problem)
            return true;
    }
}

async function chooseVideo(view: View) {
    const file = await question<File | Back>("publish-video", (done) => [view(),
        actions(fileButton("file", _("Choose the file"), ([one]) => done(one)), back(done))]);
    if (file === BACK)
        return BACK;
    const name = ".video/" + file.name;
    setFolder(name, { file });
    return bytesOf("/media/" + name);
}

export const publishHost: PublishHost = {
    pipe: (text) => ({ lines: [text] }),
    choosePlace: chooseFolder,
    chooseFilmFolder: chooseFolder,
    requireAllFiles,
    chooseVideo,
};
