// SPDX-License-Identifier: GPL-3.0-or-later
//
// The app's part of the testimony screens: received files are mounted while a job reads them.

import { bytesOf } from "../ui/core/paths";
import { onLeave } from "../ui/core/screen";
import { type TestimonyHost } from "../ui/testimony/host";
import { addJobs } from "./job_table";
import { chooseFolder } from "./publish";
import { removeFolder, setFolder } from "./runner";

// A text is never an upload, because a browser may save a Blob in its profile.
addJobs({ "add-testimony-text": { is: ["TYPED"] }, "describe-testimony": { is: ["TYPED"] } });

async function withPaths<T>(files: File[], use: (paths: string[]) => Promise<T>) {
    const names = files.map((file, i) => `.received/${i}/${file.name}`);
    const unmount = () => names.splice(0).forEach(removeFolder);
    names.forEach((name, i) => setFolder(name, { file: files[i] }));
    onLeave(unmount);
    return use(names.map((name) => bytesOf("/media/" + name))).finally(unmount);
}

export const testimonyHost: TestimonyHost = {
    checksTimestamps: false,
    withPaths,
    choosePrivatePlace: (view) => chooseFolder(view, true),
};
