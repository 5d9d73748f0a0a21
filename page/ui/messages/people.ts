// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences about keys, people and trustees.

import { _ } from "../../common/language";
import { type Sentences } from "../core/messages";

export const PEOPLE_SENTENCES: Sentences = {
    "wrong-passphrase": () => [_("This passphrase is wrong. Try again.")],
    "passphrase-needed": () => [_("Type the passphrase.")],
    "passphrase-too-long": () => [_("The text is too long. Shorten it.")],
    "passphrase-weak": () =>
        [_("A thief could guess this passphrase. Six random words are better.")],
    "key-revoked": () =>
        [_("This key is blocked, so nobody trusts what it writes. Ask the administrator for a new kit or invitation.")],
    "key-in-memory": () =>
        [_("The only key to this film is lost when this computer is switched off. Copy it to a USB stick before you format any card.")],
    "key-not-copied": () =>
        [_("If the only key is lost, the film is lost. First copy the key, or write down its recovery phrase.")],
    "key-gone": () =>
        [_("The key's disk was unplugged or changed during the backup. Plug it in, and back up the card again.")],
    "key-not-found": () =>
        [_("The key was not found. Plug in its USB stick, or choose another key.")],
    "key-damaged": () =>
        [_("A file of this key is damaged. Use another copy of the key, or your recovery phrase.")],
    "key-not-updated": () => [_("Safelight could not save its latest records beside your key.")],
    "key-records-damaged": () =>
        [_("Earlier results that were saved beside your key cannot be read. Verify the keepers again.")],
    "only-key": () =>
        [_("Whoever has this key and its passphrase can read the whole film. Keep it away from the set.")],
    "administrator-needed": () => [_("Only the administrator's key can do this.")],
    "fill-disks-first": () => [_("First fill %s empty disks from the parcels"), "count"],
    "member-needed": () => [_("This key cannot do this. Use the key of the administrator or an editor.")],
    "trustee-needed": () => [_("Only a current trustee can do this.")],
    "no-trustees": () => [_("This film has no trustees.")],
    "keep-key": () => [_("Keep your key. The checklist shows what is missing.")],
    "entrust-has-trustees": () => [_("This film has trustees already.")],
    "entrust-only-people": () => [_("This checklist needs only trustees, and one person abroad.")],
    "entrust-no-footage": () => [_("This key stores no footage. Use the key of the film.")],
    "entrust-same-stick": () =>
        [_("It must be another stick than the one with your key, which you will destroy.")],
    "entrust-no-file": () => [_("The director's file has not come yet.")],
    "entrust-not-rehearsed": () => [_("Too few trustees have approved your test request.")],
    "entrust-file-differs": () =>
        [_("This file differs from the one that you have stored, which stays in use. Somebody may have forced the director to send it.")],
    "locker-locked": () =>
        [_("This footage is locked for your key. Ask the trustees or the administrator for access.")],
    "locker-exposed": () =>
        [_("The key that reads this footage may be stolen. For the next cards, get a new kit from the administrator.")],
    "revoked-key-reads": () =>
        [_("The blocked key of %s can still read the same footage. If somebody else may have it, the administrator opens “Lost or taken?”."), "name"],
    "locker-replaced": () => [_("Newer rolls of %s are in %s."), "locker", "name"],
    "work-replaces-locker": () => [_("Continues %s as %s, with a new key."), "locker", "name"],
    "locker-paused": () =>
        [_("The key for %s may be stolen. The administrator makes a new kit under People."), "locker"],
    "undecided-kits-exposed": () =>
        [_("Unconfirmed kits, such as %s, may still encrypt for the key that was taken. If your crew uses one, make a new kit under People."), "name"],
    "paused-key-reads": () =>
        [_("The key of %s may be stolen, and may read new footage. The administrator decides: see Open questions, under People."), "name"],
    "contact-paused": () =>
        [_("This person's key may be stolen. The administrator decides: see Open questions, under People.")],
    "replacement-not-granted": () =>
        [_("The old key may be stolen. Ask the administrator for access to %s, or for a new kit."), "locker"],
    "replacement-locked": () =>
        [_("The old key may be stolen. Ask for %s under People, or get a new kit from the administrator."), "locker"],
    "replacement-unconfirmed": () =>
        [_("The old key may be stolen. Confirm the new key for %s under People."), "locker"],
    "replacement-cancelled": () =>
        [_("Your cards no longer go to %s. The new administrator has not accepted its key."), "locker"],
    "locker-not-writable": () =>
        [_("Only the key that created this part of the film can write to it. Use a kit that was made with that key.")],
    "grant-failed": () =>
        [_("Access to %s did not take effect. The administrator can give it again."), "locker"],
    "lockers-not-listed": () => [_("This person has access to more than is listed.")],
    "too-few-accepted": () =>
        [_("Too few trustees have accepted, so the footage might never be readable. Wait until more have accepted.")],
    "acceptance-unknown": () =>
        [_("Safelight cannot check that the trustees can unlock this footage. Connect an up-to-date keeper.")],
    "film-compromised": () =>
        [_("The keys of this film cannot be relied on. Start again with new keys before the next card.")],
    "one-trustee-blocks": () =>
        [_("With so few trustees, one stolen key can block the withdrawal of a released film. With three of five, it takes two keys.")],
    "bad-quorum": () =>
        [_("At least two trustees must be needed to unlock, and at least one must be spare.")],
    "duplicate-name": () =>
        [_("More than one key has the name %s. One may be a stranger's. Call the person before you decide anything."), "name"],
    "wrong-file": () =>
        [_("This is not the kind of file that is needed here. Choose another file.")],
    "rich-text": () =>
        [_("This file or its attachment is rich text (RTF, Word, Pages). Open it, save it as plain text (.txt), and use that file. In TextEdit, first choose Format, then Make Plain Text.")],
    "archive": () =>
        [_("This file or its attachment is a zip or similar archive. Extract it, and use the file inside.")],
    "not-utf8": () => [_("The encoding of this text cannot be read. Save the file again as UTF-8.")],
    "file-damaged": () =>
        [_("The file is damaged or incomplete. Use another copy, or ask for it again as an attachment.")],
    "file-for-other": () =>
        [_("This file is for another person or another film. Check the file and the key that you chose.")],
    "file-has-several": () =>
        [_("The file contains more than one item. Ask for each one as a separate file.")],
    "may-be-forged": () =>
        [_("This may be forged. Do not go on. Call the sender, and warn the others.")],
    "sender-revoked": () =>
        [_("This comes from a blocked key, which a thief may have.")],
    "sender-unconfirmed": () =>
        [_("The sender's key cannot be confirmed here. Call them, and compare the verification code.")],
    "sender-paused": () =>
        [_("The key of %s is unconfirmed. A former administrator's key revoked it, so it may be stolen."), "name"],
    "author-undecided": () =>
        [_("Nobody has confirmed that %s wrote this. A thief may have used the key."), "name"],
    "author-rejected": () =>
        [_("The administrator does not accept that %s wrote this. First call another trustee, and the administrator unless they may be arrested."), "name"],
    "maybe-replaced": () =>
        [_("No keeper is connected, and the trustees may have replaced this administrator.")],
    "voted-to-replace": () =>
        [_("You voted to replace the administrator %s. That key may be stolen. Ask the other trustees first."), "name"],
    "candidate-revoked": () =>
        [_("The proposed key is blocked. Approve only if its owner confirms, in a call, that nobody else has it.")],
    "contact-revoked": () =>
        [_("This person's key is blocked. Ask for a contact file with a new key.")],
    "key-has-role": () =>
        [_("This key already has a role in the film. Another role needs a new key.")],
    "second-key": () =>
        [_("%s has sent another key before. Call them, and ask which one is right."), "name"],
    "not-invited": () =>
        [_("No valid invitation for this key was found. Connect an up-to-date keeper, or get a new invitation.")],
    "inviter-replaced": () =>
        [_("The person who invited you is no longer the administrator, but your share is valid.")],
    "vote-needed": () => [_("Only a vote of the trustees can replace this person. Tell them now.")],
    "already-revoked": () => [_("%s is already blocked."), "name"],
    "answers-not-used": () =>
        [_("The key was already blocked, so these answers were not used.")],
    "reason-needed": () => [_("Ask the trustees, and give your reason.")],
    "waiting-for-trustees": () =>
        [_("Some trustees have not answered yet. Call them, and try again later.")],
    "answer-for-other": () =>
        [_("This answer belongs to another request. Send your request to the trustee again.")],
    "answer-repeated": () => [_("This trustee has already approved, and counts only once.")],
    "answer-false": () =>
        [_("Trustee %s sent false data, which does not count. Tell the other trustees."), "name"],
    "entrusted-key": () =>
        [_("This person will read everything and act as the director, for ever. Never approve for somebody in the country, or because she asks from there.")],
    "already-approved": () => [_("You have already approved, and an approval cannot be revoked.")],
    "request-outdated": () => [_("This request is out of date. A new one is needed.")],
    "request-unusable": () => [_("A request cannot be answered.")],
    "motion-outdated": () => [_("This motion is out of date. It must be proposed again.")],
    "motion-omits-candidate": () =>
        [_("You voted for %s as administrator, but this motion leaves them out. Go on only if the other trustees will not vote for that person."), "name"],
    "motions-conflict": () =>
        [_("Some trustees are handing over to other people than this motion names. Speak with all of them before you approve.")],
    "old-share-erased": () =>
        [_("The trustees were replaced, and your share was erased here. Old shares can still unlock the film. Delete its invitation, and each older copy of your key that no other film needs.")],
    "old-share-remains": () =>
        [_("Your old share can still be recovered from this key. Delete the key when no other film needs it.")],
    "old-share-waits": () =>
        [_("The trustees were replaced, but your old share is still in this key. It is erased once enough of these keepers answer: %s."), "keepers"],
    "phrase-holds-share": () =>
        [_("Your recovery phrase may rebuild your share. Guard it, and destroy it when you are no longer a trustee, unless another film needs it.")],
    "phrase-word-wrong": () => [_("Check word %s of the recovery phrase."), "word"],
    "phrase-wrong": () =>
        [_("This is not the right recovery phrase. Check all 24 words and their order.")],
    "no-recovery-record": () =>
        [_("This disk has no recovery record for this phrase. Check the phrase, or choose another keeper.")],
    "recovery-too-large": () =>
        [_("The recovery phrase alone cannot restore the key of this film. Keep a copy of the key.")],
    "journal-copy-damaged": () =>
        [_("Your copy of the journal is damaged. Ask for a new journal file.")],
    "journal-file-outdated": () =>
        [_("The journal file is incomplete or out of date. Ask for a new one, made with up-to-date keepers.")],
    "only-saved-here": () =>
        [_("This is saved only here. The others learn of it when you send them a file.")],
    "nothing-to-send": () => [_("There is nothing to send now.")],
    "mail-too-large": () => [_("The file may be too large for e-mail.")],
    "signers-doubtful": () =>
        [_("The signers file is missing or may be false. Call the administrator before you sign anything. If the administrator may be arrested, call a trustee instead.")],
    "too-early-to-sign": () => [_("The conditions for your approval are not known to be met yet.")],
    "objected-before": () =>
        [_("You once objected to withdrawing this film, so your signature would not count.")],
    "days-not-counted": () =>
        [_("Some days without a check-in could not be counted, so you must wait longer before you sign.")],
    "days-need-keepers": () =>
        [_("Today does not count as a day without a check-in, because these keepers do not answer: %s."), "keepers"],
    "keepers-did-not-store": () =>
        [_("These keepers did not store this: %s. They may be full, or you may not write there. Ask the administrator."), "keepers"],
    "lost-servers-left-out": () =>
        [_("These servers are marked as lost, and did not get this: %s. Tell the people who still use them."), "keepers"],
    "code-differs": () =>
        [_("This is not the right verification code. Have it read to you again.")],
    "setup-not-ready": () => [_("The setup is not finished. Continue with its checklist.")],
    "old-film-kept": () =>
        [_("The earlier film is kept, and old kits still write to it. Give every crew a new kit.")],
    "kit-still-works": () => [_("The kit of %s still works until you revoke it."), "name"],
    "trustee-not-accepted": () =>
        [_("%s has not accepted, and the invitation cannot be sent again."), "name"],
    "first-key-unconfirmed": () =>
        [_("The first key of %s was never confirmed. If it was a stranger's, change the keepers' credentials."), "name"],
    "ask-disks": () => [_("Are these disks yours?")],
    "ask-server": () => [_("Is this server yours?")],
    "ask-move": () => [_("Did your people move this keeper?")],
    "ask-keeper": () => [_("%s, at %s"), "keeper", "address"],
    "ask-keeper-connected": () => [_("%s, at %s (plugged in now)"), "keeper", "address"],
    "ask-person": () =>
        [_("Did %s invite %s before the arrest? Say yes only if that key is still in safe hands."), "others", "name"],
    "ask-kit": () => [_("Does your crew have the kit “%s”?"), "name"],
    "ask-revocation": () =>
        [_("%s was blocked. Is that key still in safe hands, and needed?"), "name"],
    "ask-same-name": () =>
        [_("Two keys have this name, so one may be a thief's. Do not say yes: invite the person again, or make a new kit.")],
    "ask-rolls-unknown": () => [_("Are these rolls from an unknown key your crew's?")],
    "ask-rolls-crew": () => [_("Are these rolls from %s your crew's?"), "name"],
    "ask-roll": () => [_("Roll %s %s"), "roll", "name"],
    "ask-roll-damaged": () => [_("a damaged roll without a number")],
    "ask-roll-check": () =>
        [_("A thief can copy a name. Say yes only if your crew has each number, or you have watched each roll.")],
    "ask-testimony": () =>
        [_("Is this work by %s genuine? A yes gives no consent to export it."), "name"],
    "question-changed": () =>
        [_("A question has changed meanwhile, so your answer to it was not used. See Open questions, under People.")],
    "block-not-spread": () =>
        [_("The key of %s, and consent that it recorded, may still work until more keepers have the revocation. Connect %s, and click “Send the revocation” on Home. If one is gone, stop counting it under Keepers."), "name", "keepers"],
    "change-revokes": () => [_("Revokes the key of %s."), "name"],
    "change-trusts-roll": () => [_("Trusts work by the blocked key %s."), "name"],
    "change-adds-kit": () => [_("Adds the kit %s."), "name"],
    "change-adds-member": () => [_("Adds %s to the team."), "name"],
    "change-adds-keeper": () => [_("Adds the keeper %s at %s."), "keeper", "address"],
    "change-moves-keeper": () =>
        [_("Changes the address of the keeper %s to %s."), "keeper", "address"],
    "change-accepts-withdrawal": () =>
        [_("Accepts a testimony or a withdrawal of consent by a blocked or unknown key.")],
    "change-rejects": () => [_("Rejects work by a blocked or unknown key.")],
    "change-closes-set": () => [_("Closes a set of disks.")],
    "change-adds-locker": () => [_("Creates a separate key for %s."), "locker"],
    "work-grants": () => [_("Unlocks %s for %s."), "locker", "name"],
    "work-withdraws": () => [_("Withdraws consent for testimony %s."), "name"],
    "work-withdraws-part": () => [_("Withdraws part of the consent for testimony %s."), "name"],
    "work-allows-court": () => [_("Records consent to show testimony %s to a court only."), "name"],
    "work-allows-fund": () => [_("Records consent to show testimony %s to a funder only."), "name"],
    "work-allows-both": () =>
        [_("Records consent to show testimony %s to a court and a funder."), "name"],
    "work-text": () => [_("Asks the trustees to sign the text %s."), "name"],
    "work-statement": () => [_("Leaves the statement %s with the trustees."), "name"],
    "work-attaches": () => [_("Attaches files.")],
    "work-testimony": () => [_("Submits testimony %s."), "name"],
    "work-encrypted": () =>
        [_("Writes testimony or a change of consent that your key cannot read. Entries: %s."), "count"],
    "work-roll": () => [_("Backs up the roll %s to %s."), "roll", "locker"],
    "work-locked-roll": () => [_("Backs up the roll with the number %s."), "roll"],
    "work-roll-part": () => [_("Backs up part of a roll.")],
    "work-already-trusted": () => [_("Some of this work already has a Yes, which is final.")],
    "work-not-found": () =>
        [_("This work is not at the connected keepers. Plug in the disks, and try again.")],
    "locker-may-stay-locked": () =>
        [_("It may never be possible to unlock this part of the film.")],
};
