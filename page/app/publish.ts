// SPDX-License-Identifier: GPL-3.0-or-later
//
// The app's part of Publish: the user chooses each folder and file in the browser's dialog.

import { _ } from "../common/language";
import { actions, back, fileButton } from "../ui/core/controls";
import { bytesOf } from "../ui/core/paths";
import { type Back, BACK, question, type View } from "../ui/core/screen";
import { say } from "../ui/core/text";
import { type PublishHost } from "../ui/publish/host";
import { askFolder } from "./folder_screens";
import { type Folder } from "./folders";
import { addJobs } from "./job_table";
import { setFolder } from "./runner";

// Their text is never an upload, because a browser may save a Blob in its profile.
addJobs(Object.fromEntries(["letter", "own-letter", "release", "withdrawal"]
    .flatMap((job) => [job, "try-" + job]).concat("statement")
    .map((job) => [job, { is: ["TYPED"] }])));

/** What is written there is not encrypted, and is given to strangers. */
function refusePrivate({ found, name }: Folder) {
    return found.keepers.length + found.homes.length + found.kits.length > 0 &&
        say(_("%s holds a key or a backup. Choose another folder."), name);
}

async function chooseFolder(view: View) {
    const disk = await askFolder("publish-folder", view, { write: true, refuse: refusePrivate });
    return disk === BACK ? BACK : disk.path;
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
    chooseVideo,
};
