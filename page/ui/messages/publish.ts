// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences about letters, signatures and releases.

import { _ } from "../../common/language";
import { type Sentences } from "../core/messages";

export const PUBLISH_SENTENCES: Sentences = {
    "no-signers-file": () =>
        [_("The film's signers file was not found. Connect a keeper, and save that file under Publish.")],
    "spare-cannot-sign": () =>
        [_("A spare key cannot sign in your name. Use the original key, or your recovery phrase.")],
    "signing-key-missing": () =>
        [_("The key of these trustees has not arrived: %s. They accept their invitation, and you add their answer under People."), "others"],
    "signing-key-doubtful": () =>
        [_("The key of these trustees may be stolen: %s. Call them."), "others"],
    "handover-unsigned": () =>
        [_("Too few of the previous trustees have signed the new signers file. Ask them, and then save it again.")],
    "no-signature": () =>
        [_("This file has no trustee's signature of this text. Send the trustee the text again, as an attachment.")],
    "signature-ignored": () =>
        [_("%s is not a valid signature. Remove it from the folder, and add the right one here."), "file"],
    "invisible-character": () =>
        [_("Line %s has an invisible character. Type that line again."), "count"],
    "release-file-name": () =>
        [_("Rename or remove %s. Use only Latin letters, digits and hyphens, without spaces."), "file"],
    "release-too-many-files": () =>
        [_("The folder has too many files. Choose one that holds only the finished film.")],
    "release-hidden-files": () =>
        [_("Hidden system files, such as %s, are not signed and were not searched for names."), "file"],
    "release-has-checksums": () =>
        [_("The folder ascmhl is not part of the film. Remove it before you send the film.")],
    "release-reveals-name": () =>
        [_("%s contains the name %s. To keep the name secret, make that file again without it."), "file", "name"],
    "release-reveals-location": () =>
        [_("%s has a location tag (GPS). To keep the place secret, make that file again without it."), "file"],
    "release-not-as-shown": () =>
        [_("The folder has changed since you saw the list. Nobody was asked. Choose the folder again.")],
    "release-file-added": () =>
        [_("%s is not in the list that the trustees sign. Move it out of the folder."), "file"],
    "release-file-changed": () =>
        [_("%s has changed or is missing. Put the original back, or release the new version from a new folder."), "file"],
    "release-already-asked": () =>
        [_("The trustees were already asked. For another waiting time, give the version another name.")],
    "silence-needs-server": () =>
        [_("This film has no server, so trustees abroad can neither see your check-ins nor count the days. Agree with them on how else they will hear from you.")],
    "check-in-unseen": () =>
        [_("The trustees may miss your check-in, because it is not at these keepers: %s."), "keepers"],
    "release-trustees-replaced": () =>
        [_("The trustees were replaced. Move the film's own files to a new folder, and release that.")],
    "release-is-final": () =>
        [_("Trustees have objected, so this film can no longer be withdrawn.")],
};
