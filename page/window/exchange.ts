// SPDX-License-Identifier: GPL-3.0-or-later
//
// The window's part of sending and opening files. A browser's dialog reveals no path, and the files
// are too large to pass through the window's server, so the user says where they are.

import { _ } from "../common/language";
import { big, heading } from "../ui/core/parts";
import { bytesOf } from "../ui/core/paths";
import { BACK } from "../ui/core/screen";
import { type ExchangeHost } from "../ui/exchange/host";
import { chooseSource } from "./parcels";
import { chooseItem, publishHost } from "./publish";

async function locate(files: File[]) {
    const folder = await chooseSource(() => [heading(_("Where are these files?")),
        big(_("The browser does not say where they are, so choose their folder or disk."))]);
    return folder === BACK ? []
        : files.map((file) => ({ path: folder + "/" + bytesOf(file.name) }));
}

async function chooseTyped(title: () => string, example: string) {
    const path = await chooseItem(() => heading(title()), example);
    return path === BACK ? [] : [{ path }];
}

export const exchangeHost: ExchangeHost = {
    locate,
    sendsDialogFiles: false,
    chooseToSend: () => chooseTyped(() => _("Add a file or folder"), "Videos/cut.mp4"),
    chooseToOpen: () => chooseTyped(() => _("Add a folder"), "Downloads"),
    choosePlace: (view) => publishHost.choosePlace(view),
};
