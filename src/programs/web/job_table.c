/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of all jobs that a window can request, each with its command line. A window supplies
 * only the values in braces. No shell sees them, and none can become an option. Paths must lead to
 * a connected disk or into the window's home.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "api/derived_keys.h"
#include "base/message.h"
#include "home/home.h"
#include "web/internal.h"

#define TEXT_MAX 16384u /* size limit of {text}, which is a reason */

static const struct web_job JOBS[] = {
    /* Jobs on set. */
    { "cards", WEB_KEYLESS, { "cards" } },
    { "unlock", WEB_UNLOCKS, { "locker", "list" } },
    { "status", 0, { "status" } },
    { "known-status", 0, { "status", "--known" } },
    { "offload",
      WEB_SHARED | WEB_CARD,
      { "offload", "--shrink{shrink?}", "--to={locker}", "--roll={roll}",
        "--not-needed=.{unneeded?}", "--anyway{anyway?}", "{disk}" } },
    { "estimate-proxies", WEB_KEYLESS, { "offload", "--dry-run", "--shrink", "{disk}" } },
    { "try-offload",
      0,
      { "offload", "--dry-run", "--to={locker}", "--roll={roll}", "--anyway{anyway?}", "{disk}" } },
    { "guided-offload",
      WEB_SHARED | WEB_CARD | WEB_GUIDED,
      { "offload", "--unplug", "--more-cards", "--update-disks", "--shrink{shrink?}",
        "--to={locker}", "--roll={roll}", "--not-needed=.{unneeded?}", "--anyway{anyway?}",
        "{disk}" } },
    { "forget-backup", 0, { "offload", "--forget-at={time}" } },
    { "forget-roll", 0, { "offload", "--forget={roll}", "--forget-at={time}" } },
    { "send", WEB_SHARED | WEB_WIPES, { "send" } },
    { "update-disks", WEB_SHARED | WEB_WIPES, { "send", "--disks-only" } },
    { "try-erase", WEB_KEYLESS, { "erase", "--dry-run", "{disk}" } },
    { "try-test-capacity", WEB_KEYLESS, { "erase", "--dry-run", "--test", "{disk}" } },
    { "erase",
      WEB_KEYLESS | WEB_SHARED | WEB_PUBLIC,
      { "erase", "--yes", "--size={size?}", "{disk}" } },
    { "test-capacity",
      WEB_KEYLESS | WEB_SHARED | WEB_PUBLIC,
      { "erase", "--yes", "--test", "--size={size?}", "{disk}" } },
    /* Jobs that create a production and back up its key. */
    { "test-disk", WEB_KEYLESS, { "cards", "--test={disk}" } },
    { "prepare-disk", WEB_KEYLESS, { "init", "--prepare-disk={disk}" } },
    { "init",
      WEB_KEYLESS,
      { "init", "--home={disk}/safelight", "{keepers}", "--need={need}", "--locker=camera", "--",
        "{name}" } },
    { "copy", 0, { "home", "abroad", "--out={disk}/safelight", "--new-passphrase-fd=0" } },
    { "change-passphrase", 0, { "passphrase", "change", "--new-passphrase-fd=0" } },
    { "way-back", 0, { "person", "words", "--way-back" } },
    { "words", 0, { "person", "words" } },
    { "test-words", 0, { "person", "words", "--test", "--words-fd=0" } },
    { "kit", 0, { "kit", "--out={home}/{name}.kit", "--new-passphrase-fd=0", "--", "{locker}" } },
    /* Jobs of the setup checklist. */
    { "setup-show", WEB_KEYLESS, { "setup", "show", "--home={setup}" } },
    { "setup-start",
      WEB_KEYLESS,
      { "setup", "start", "--home={setup}", "--situation={situation}", "--", "{name}" } },
    { "setup-set",
      WEB_KEYLESS,
      { "setup", "set", "--home={setup}", "--need={need?}", "--quorum={quorum?}",
        "--lockers={lockers?}" } },
    { "setup-person",
      WEB_KEYLESS,
      { "setup", "person", "--home={setup}", "--role={role?}", "--language={language?}", "--",
        "{who}" } },
    { "setup-disk",
      WEB_KEYLESS,
      { "setup", "keeper", "--home={setup}", "--labels={labels?}", "--", "{keeper}={disk}" } },
    { "setup-prepared-disk",
      WEB_KEYLESS,
      { "setup", "keeper", "--home={setup}", "--", "{keeper}={prepared}" } },
    { "setup-friend",
      WEB_KEYLESS,
      { "setup", "keeper", "--home={setup}", "--language={language?}", "--labels={labels?}", "--",
        "{keeper}" } },
    { "setup-remove", WEB_KEYLESS, { "setup", "remove", "--home={setup}", "--", "{who}" } },
    { "setup-take",
      WEB_KEYLESS | WEB_PIPED,
      { "setup", "take", "--home={setup}", "--for={who?}", "-" } },
    { "setup-replace",
      WEB_KEYLESS | WEB_PIPED,
      { "setup", "take", "--home={setup}", "--replace", "--for={who}", "-" } },
    { "setup-create", WEB_KEYLESS, { "setup", "create", "--home={setup}" } },
    { "setup-message", WEB_KEYLESS, { "setup", "message", "--home={setup}", "--", "{who}" } },
    { "setup-file",
      WEB_KEYLESS | WEB_PAGE,
      { "setup", "message", "--home={setup}", "--out={file}", "--", "{who}" } },
    { "setup-sent", WEB_KEYLESS, { "setup", "sent", "--home={setup}", "--", "{who}" } },
    { "setup-confirm", WEB_KEYLESS, { "setup", "confirm", "--home={setup}", "--", "{who}" } },
    { "setup-differ", WEB_KEYLESS, { "setup", "differ", "--home={setup}", "--", "{who}" } },
    { "setup-restart", WEB_KEYLESS, { "setup", "restart", "--home={setup}" } },
    { "setup-close", WEB_KEYLESS, { "setup", "close", "--home={setup}" } },
    /* Jobs that give the key to trustees, and get it back. */
    { "entrust-try-start", WEB_KEYLESS, { "entrust", "start", "--dry-run", "--home={setup}" } },
    { "entrust-start", WEB_KEYLESS, { "entrust", "start", "--home={setup}" } },
    { "entrust-daily",
      WEB_KEYLESS,
      { "entrust", "daily", "--home={setup}", "--out={disk}/safelight", "--new-passphrase-fd=0" } },
    { "entrust-deposit", WEB_KEYLESS, { "entrust", "deposit", "--home={setup}" } },
    { "entrust-check", WEB_KEYLESS, { "entrust", "check", "--home={setup}" } },
    { "entrust-heard", WEB_KEYLESS, { "entrust", "check", "--home={setup}", "--code={code}" } },
    { "entrust-saved", WEB_KEYLESS, { "entrust", "check", "--home={setup}", "--saved" } },
    { "entrust-store", 0, { "entrust", "receipt", "--", "{upload}" } },
    { "entrust-receipt", 0, { "entrust", "receipt" } },
    { "entrust-open", 0, { "entrust", "open", "--out={disk}/safelight" } },
    /* Jobs that browse, restore and unlock footage. */
    { "rolls", 0, { "ls" } },
    { "files", 0, { "ls", "-r", "--", "{what}" } },
    { "search", 0, { "ls", "--", "{pattern}" } },
    { "browse", WEB_STREAM, { "split", "--batch" } },
    { "test-private", WEB_KEYLESS, { "cards", "--private={disk}" } },
    { "mount", WEB_MOUNT, { "mount", "{folder}" } },
    { "restore",
      WEB_SHARED,
      { "restore", "--revoked{revoked?}", "--", "{what}", "{disk}/{name}" } },
    { "restore-files", WEB_SHARED, { "restore", "--files0-from={upload}", "--", "{disk}/{name}" } },
    { "try-film", 0, { "restore", "--all", "--revoked{revoked?}", "--dry-run" } },
    { "restore-film",
      WEB_SHARED,
      { "restore", "--all", "--new{new?}", "--revoked{revoked?}", "--except={each}", "--",
        "{disk}" } },
    { "try-proxies",
      0,
      { "restore", "--dry-run", "--proxies", "--revoked{revoked?}", "--", "{file}" } },
    { "restore-proxies",
      WEB_SHARED,
      { "restore", "--proxies", "--revoked{revoked?}", "--", "{disk}" } },
    { "try-cut",
      0,
      { "restore", "--dry-run", "--used-in={upload}", "--revoked{revoked?}", "--", "{file}" } },
    { "ask-cut",
      0,
      { "restore", "--ask", "--used-in={upload}", "--revoked{revoked?}", "--", "{file}" } },
    { "restore-cut",
      WEB_SHARED,
      { "restore", "--used-in={upload}", "--revoked{revoked?}", "--", "{disk}" } },
    { "try-seal",
      0,
      { "hand-over", "--dry-run", "--to={upload}", "--out={place}/{name}", "--", "{what}" } },
    { "seal",
      WEB_SHARED,
      { "hand-over", "--to={upload}", "--out={place}/{name}", "--", "{what}" } },
    { "ask", 0, { "unlock", "--again", "--reason-file={text}", "--", "{locker}" } },
    { "collect", 0, { "unlock", "--", "{locker}" } },
    { "ask-by-file",
      WEB_PAGE,
      { "unlock", "--again", "--reason-file={upload}", "--out={file}", "--", "{locker}" } },
    { "request-file", WEB_PAGE, { "unlock", "--out={file}", "--", "{locker}" } },
    { "take-answers", 0, { "unlock", "--in={upload}", "--", "{locker}" } },
    /* Jobs that repair the stored film, or respond to a seizure. */
    { "repair", WEB_SHARED, { "repair" } },
    { "try-add-keeper",
      0,
      { "keeper", "add", "--dry-run", "--replaces={old?}", "--", "{keeper}={disk}" } },
    { "add-keeper", WEB_SHARED, { "keeper", "add", "--replaces={old?}", "--", "{keeper}={disk}" } },
    { "add-set",
      WEB_SHARED,
      { "keeper", "add", "--new-set", "--with={each}", "--", "{keeper}={disk}" } },
    { "prepare-set",
      WEB_SHARED,
      { "keeper", "add", "--new-set", "--in-advance", "--with={each}", "--", "{keeper}={disk}" } },
    { "close-set", WEB_SHARED, { "keeper", "fill", "--close-set" } },
    { "fill-keeper", WEB_SHARED, { "keeper", "fill", "--quick", "--", "{keeper}" } },
    { "give-up-roll", 0, { "repair", "--lost={id}" } },
    { "give-up-entries", 0, { "repair", "--lost-entries" } },
    { "keeper-country", 0, { "keeper", "move", "--country={country}", "--", "{keeper}" } },
    { "lose-keeper", 0, { "keeper", "lost", "--", "{keeper}" } },
    { "undo-loss", 0, { "keeper", "lost", "--undo", "--", "{keeper}" } },
    { "confirm-asked", 0, { "keeper", "lost", "--asked" } },
    { "people", 0, { "person", "list" } },
    { "kits", 0, { "kit", "list" } },
    { "try-seized", 0, { "seized", "--dry-run", "--", "{holder}" } },
    { "seized", 0, { "seized", "--locker={each}", "--", "{holder}" } },
    /* Jobs that ask and record who did a key's work. */
    { "settle-replies", 0, { "motion", "settle", "--reply={each}" } },
    { "reply", 0, { "confirm", "--reply={each}" } },
    { "reply-again", 0, { "confirm", "--rejected", "--reply={each}" } },
    { "try-revoke-kit", 0, { "kit", "revoke", "--dry-run", "--", "{holder}" } },
    { "undecided-work", 0, { "confirm" } },
    { "rejected-work", 0, { "confirm", "--rejected" } },
    { "try-close-key", 0, { "confirm", "--dry-run", "--reject-all", "--", "{id}" } },
    { "close-key", 0, { "confirm", "--reject-all", "--", "{id}" } },
    { "try-reject-unknown", 0, { "confirm", "--dry-run", "--reject-unknown" } },
    { "reject-unknown", 0, { "confirm", "--reject-unknown" } },
    /* Jobs that manage people, kits and credentials. */
    { "keeper-list", 0, { "keeper", "list" } },
    { "new-credentials", WEB_PIPED, { "keeper", "move", "--access=literal:-", "--", "{keeper}" } },
    { "revoke-kit", 0, { "kit", "revoke", "--", "{holder}" } },
    { "replace-locker", 0, { "locker", "new", "--instead-of={locker}" } },
    { "confirm-locker", 0, { "unlock", "--write", "--", "{locker}" } },
    { "grant", 0, { "locker", "grant", "--", "{locker}", "{contacts}" } },
    { "take-acceptance", 0, { "acks", "--", "{upload}" } },
    { "kit-here",
      0,
      { "kit", "--out={home}/{name}.kit", "--new-passphrase-fd=0", "--", "{each}" } },
    { "kit-on-stick",
      0,
      { "kit", "--out={disk}/{name}.kit", "--new-passphrase-fd=0", "--", "{each}" } },
    { "kit-as-file",
      WEB_PAGE,
      { "kit", "--out={file}", "--name={name}", "--new-passphrase-fd=0", "--", "{each}" } },
    /* Jobs for remote keepers. A pasted address may contain a password, so it is piped too. */
    { "read-address",
      WEB_KEYLESS | WEB_PIPED,
      { "keeper", "try", "--kind={kind?}", "--account={account?}", "--folder={path?}", "@-" } },
    { "test-server",
      WEB_KEYLESS | WEB_PIPED,
      { "keeper", "try", "--access=literal:-", "{server}" } },
    { "test-server-with-key", WEB_PIPED, { "keeper", "try", "--access=literal:-", "{server}" } },
    { "add-server",
      WEB_SHARED | WEB_PIPED,
      { "keeper", "add", "--access=literal:-", "--", "{keeper}={server}" } },
    { "setup-server",
      WEB_KEYLESS | WEB_PIPED,
      { "setup", "keeper", "--home={setup}", "--access=literal:-", "--", "{keeper}={server}" } },
    /* Jobs for parcels. The app may run "status" without the kit's packing lists. */
    { "parcel-status", 0, { "status" } },
    { "try-parcels",
      0,
      { "send", "--dry-run", "--parcels={place}/parcels", "--again={again?}", "--budget={budget?}",
        "--", "{each}" } },
    { "pack-parcels",
      WEB_SHARED,
      { "send", "--parcels={place}/parcels", "--again={again?}", "--budget={budget?}", "--",
        "{each}" } },
    { "try-courier",
      0,
      { "send", "--dry-run", "--parcels={place}/parcels", "--courier", "--", "{each}" } },
    { "pack-courier",
      WEB_SHARED,
      { "send", "--parcels={place}/parcels", "--courier", "--", "{each}" } },
    { "parcels-codes", 0, { "send", "--arrived", "--", "{each}" } },
    { "parcels-message", 0, { "send", "--arrived", "--", "{upload}" } },
    { "receive-report", 0, { "receive", "--report", "--", "{place}/received" } },
    { "receive-keepers", WEB_SHARED | WEB_GUIDED, { "receive", "--report" } },
    { "receive", WEB_SHARED, { "receive", "--", "{source}", "{place}/received" } },
    /* Jobs that send files to a person, and open them. Without a film's key, nothing could unlock a
     * run again, so those runs stay visible. Their answers repeat what is on the disk. */
    { "own-contact", WEB_PAGE, { "person", "new", "--name={called}", "--out={file}" } },
    { "try-recipient",
      0,
      { "encrypt", "--dry-run", "--pieces={file}", "--to={upload}", "--", "{upload}" } },
    { "try-send-files",
      WEB_KEYLESS,
      { "encrypt", "--dry-run", "--pieces={file}", "--recipient={recipient}", "--", "{items}" } },
    { "send-files",
      WEB_KEYLESS | WEB_SHARED | WEB_PUBLIC,
      { "encrypt", "--pieces={place}/{name}", "--piece-size={size}", "--recipient={recipient}",
        "--", "{items}" } },
    { "send-files-and-contact",
      WEB_KEYLESS | WEB_SHARED | WEB_PUBLIC,
      { "encrypt", "--pieces={place}/{name}", "--piece-size={size}", "--recipient={recipient}",
        "--reply-to={upload}", "--", "{items}" } },
    { "try-open-files",
      WEB_KEYLESS,
      { "decrypt", "--dry-run", "--extract={file}", "--", "{items}" } },
    { "open-files", WEB_SHARED, { "decrypt", "--extract={place}/{name}", "--", "{items}" } },
    { "open-files-with-stick",
      WEB_KEYLESS | WEB_SHARED | WEB_PUBLIC,
      { "decrypt", "--home={stick}", "--extract={place}/{name}", "--", "{items}" } },
    { "open-files-with-key-file",
      WEB_KEYLESS | WEB_SHARED | WEB_PUBLIC,
      { "decrypt", "--identity={upload}", "--extract={place}/{name}", "--", "{items}" } },
    /* Jobs that sign and publish. What the user has written is piped. */
    { "activity", 0, { "check-in", "--dry-run" } },
    { "check-in", 0, { "check-in" } },
    { "try-signers", 0, { "signers", "--dry-run", "--without={each}", "--out={file}" } },
    { "signers", 0, { "signers", "--without={each}", "--out={place}/{name}" } },
    { "try-own-signers", 0, { "signers", "--mine", "--dry-run", "--out={file}" } },
    { "own-signers", 0, { "signers", "--mine", "--out={place}/{name}" } },
    { "try-own-letter", WEB_PIPED, { "sign", "--mine", "--dry-run", "--out={file}", "-" } },
    { "own-letter", WEB_PIPED, { "sign", "--mine", "--out={place}/{name}", "-" } },
    { "try-letter", WEB_PIPED, { "sign", "--dry-run", "--out={file}", "-" } },
    { "letter", WEB_PIPED, { "sign", "--out={place}/{name}", "-" } },
    { "collect-letter", 0, { "sign", "--collect", "{place}/{name}" } },
    { "letter-signature", 0, { "sign", "--collect", "--signature={upload}", "{place}/{name}" } },
    { "statement",
      WEB_SHARED | WEB_PIPED,
      { "testimony", "add", "--for=trustees", "--to={locker}", "-", "{item?}" } },
    { "try-release",
      WEB_SHARED | WEB_PIPED,
      { "release", "make", "--dry-run", "--although", "--details=-", "{item}" } },
    { "release",
      WEB_SHARED | WEB_PIPED,
      { "release", "make", "--although", "--details=-", "--expect={id}", "--if-silent={days?}",
        "{item}" } },
    { "collect-release", WEB_SHARED, { "release", "make", "--collect", "{item}" } },
    { "release-signature",
      WEB_SHARED,
      { "release", "make", "--collect", "--signature={upload}", "{item}" } },
    { "try-withdrawal",
      WEB_PIPED,
      { "release", "withdraw", "--dry-run", "--details=-", "{item}" } },
    { "withdrawal", WEB_PIPED, { "release", "withdraw", "--details=-", "{item}" } },
    { "collect-withdrawal", 0, { "release", "withdraw", "--collect", "{item}" } },
    { "withdrawal-signature",
      0,
      { "release", "withdraw", "--collect", "--signature={upload}", "{item}" } },
    /* Jobs that write HTML pages for other people. */
    { "trustee-page", WEB_KEYLESS | WEB_PAGE, { "trustee", "page", "--out={file}" } },
    { "app-page", WEB_KEYLESS | WEB_PAGE, { "app", "--out={file}" } },
    /* Jobs for testimony. */
    { "add-testimony-locker", 0, { "locker", "new", "notes" } },
    { "tell-page", WEB_PAGE, { "testimony", "page", "--out={file}" } },
    { "add-testimony-text", WEB_PIPED, { "testimony", "add", "-" } },
    { "add-testimony-files", 0, { "testimony", "add", "--", "{items}" } },
    { "testimonies", 0, { "testimony", "list" } },
    { "save-attachments", 0, { "testimony", "show", "--out={place}/{name}", "--", "{id}" } },
    { "describe-testimony",
      0,
      { "testimony", "sort", "--date={date}", "--until={until}", "--act={act}", "--who={alias}",
        "--summary={text}", "--", "{id}" } },
    { "record-consent",
      0,
      { "testimony", "sort", "--heard={heard?}", "--may={may}", "--", "{id}" } },
    { "export-testimony", 0, { "testimony", "export", "--for={reader}", "--out={place}/{name}" } },
    { "encrypt-testimony",
      0,
      { "testimony", "export", "--for={reader}", "--to={upload}", "--out={place}/{name}.age" } },
    /* Jobs of members and trustees. */
    { "contact",
      WEB_KEYLESS | WEB_PAGE,
      { "person", "new", "--home={stick}", "--name={called}", "--out={file}" } },
    { "identify", WEB_KEYLESS | WEB_PIPED, { "identify", "--", "-" } },
    { "restore-key",
      WEB_KEYLESS,
      { "person", "restore", "--home={stick}", "--keeper={disk}", "--words-fd=0" } },
    { "restore-contact",
      WEB_KEYLESS | WEB_PAGE,
      { "person", "restore", "--home={stick}", "--name={called}", "--out={file}",
        "--words-fd=0" } },
    { "show-contact", WEB_KEYLESS, { "person", "show", "--", "{upload}" } },
    { "invite", WEB_PAGE, { "invite", "--out={file}", "--grant={each}", "--", "{contacts}" } },
    { "try-join-member",
      WEB_KEYLESS,
      { "person", "accept", "--home={stick}", "--dry-run", "{upload}" } },
    { "join-member", WEB_KEYLESS, { "person", "accept", "--home={stick}", "--yes", "{upload}" } },
    { "join-member-by-mail",
      WEB_KEYLESS,
      { "person", "accept", "--home={stick}", "--yes", "--mail={upload1}", "{upload}" } },
    { "try-join-trustee",
      WEB_KEYLESS,
      { "trustee", "accept", "--home={stick}", "--dry-run", "{upload}" } },
    { "join-trustee", WEB_KEYLESS, { "trustee", "accept", "--home={stick}", "--yes", "{upload}" } },
    { "join-trustee-by-mail",
      WEB_KEYLESS,
      { "trustee", "accept", "--home={stick}", "--yes", "--mail={upload1}", "{upload}" } },
    { "take-share", 0, { "trustee", "accept" } },
    { "acceptance-file",
      WEB_KEYLESS | WEB_PAGE,
      { "trustee", "accept", "--home={stick}", "--yes", "--out={file}", "{upload}" } },
    { "try-approve-file",
      0,
      { "approve", "--dry-run", "--vouch", "--in={upload}", "--out={file}", "--", "{id}" } },
    { "approve-file",
      WEB_PAGE,
      { "approve", "--yes", "--vouch", "--in={upload}", "--out={file}", "--", "{id}" } },
    { "approve-known-file",
      WEB_PAGE,
      { "approve", "--yes", "--in={upload}", "--out={file}", "--", "{id}" } },
    { "refuse-file", WEB_PAGE, { "refuse", "--in={upload}", "--out={file}", "--", "{id}" } },
    { "requests", 0, { "requests" } },
    { "try-approve", 0, { "approve", "--dry-run", "--", "{id}" } },
    { "approve", 0, { "approve", "--yes", "--", "{id}" } },
    { "try-vouch", 0, { "approve", "--dry-run", "--vouch", "--", "{id}" } },
    { "vouch", 0, { "approve", "--yes", "--vouch", "--", "{id}" } },
    { "try-sign-early", 0, { "approve", "--dry-run", "--now", "--", "{id}" } },
    { "sign-early", 0, { "approve", "--yes", "--now", "--", "{id}" } },
    { "try-sign-anyway", 0, { "approve", "--dry-run", "--now", "--vouch", "--", "{id}" } },
    { "sign-anyway", 0, { "approve", "--yes", "--now", "--vouch", "--", "{id}" } },
    { "refuse", 0, { "refuse", "--", "{id}" } },
    { "motions", 0, { "motion" } },
    { "try-propose-administrator", 0, { "motion", "maker", "--dry-run", "--", "{contacts}" } },
    { "propose-administrator", 0, { "motion", "maker", "--", "{contacts}" } },
    { "try-propose-trustees",
      0,
      { "motion", "trustees", "--dry-run", "--quorum={need}", "--dealers={dealers}", "--",
        "{contacts}" } },
    { "propose-trustees",
      0,
      { "motion", "trustees", "--quorum={need}", "--dealers={dealers}", "--", "{contacts}" } },
    { "try-settle", 0, { "motion", "settle", "--dry-run" } },
    { "mail-state", 0, { "mail" } },
    { "mail-make", WEB_PAGE, { "mail", "make", "--out={file}" } },
    { "try-mail-open", 0, { "mail", "open", "--dry-run", "{upload}" } },
    { "mail-open", 0, { "mail", "open", "--yes", "{upload}" } },
    { "mail-open-incomplete", 0, { "mail", "open", "--yes", "--incomplete", "{upload}" } },
    { "mail-reply", WEB_PAGE, { "mail", "reply", "--out={file}" } },
    { "mail-carry", 0, { "mail", "carry", "{upload}" } },
    { "mail-forget", 0, { "mail", "forget" } },
};

struct args_builder {
    const struct web_request *request;
    struct web_run *run;
    struct sl_buf *args;
};

static bool append_text(const struct args_builder *builder, const char *text)
{
    return sl_buf_put(builder->args, sl_view_of(text), NULL) == SL_OK;
}

static bool end_arg(const struct args_builder *builder)
{
    return sl_buf_put(builder->args, (struct sl_view){ (const uint8_t *)"", 1 }, NULL) == SL_OK;
}

static bool append_arg(const struct args_builder *builder, const char *option, const char *value)
{
    return append_text(builder, option) && append_text(builder, value) && end_arg(builder);
}

bool web_path_has_no_dotdot(const char *path)
{
    for (struct sl_view rest = sl_view_of(path); rest.len > 0;)
        if (sl_view_is(sl_view_until(&rest, '/'), ".."))
            return false;
    return true;
}

/* ---- expanding the placeholders in braces ---- */

/* A prepared disk may be unplugged. No folder is created at a location that ends with its label. */
static bool is_prepared_disk(const char *location)
{
    const char *label = strrchr(location, ',');

    return location[0] == '/' && location[1] != '/' && web_path_has_no_dotdot(location) &&
           label != NULL && strncmp(label, ",prepared=", strlen(",prepared=")) == 0;
}

static bool append_keeper_args(const struct args_builder *builder)
{
    const struct sl_json *fields = builder->request->fields;
    char key[24], name[SL_PATH_MAX + 1], disk[SL_PATH_MAX + 1], device[SL_PATH_MAX + 1];
    bool ok = true;

    for (unsigned i = 0; i < SL_KEEPERS_MAX && ok; i++) {
        (void)snprintf(key, sizeof key, "keeper%u", i);
        if (!web_decode_base64_field(fields, key, name))
            return i > 0;
        (void)snprintf(key, sizeof key, "disk%u", i);
        ok = strpbrk(name, "=,") == NULL && web_decode_base64_field(fields, key, disk) &&
             (web_is_connected_disk(builder->request->server, disk) || is_prepared_disk(disk)) &&
             (i == 0 || end_arg(builder)) && append_text(builder, "--keeper=") &&
             append_text(builder, name) && append_text(builder, "=") && append_text(builder, disk);
        (void)snprintf(key, sizeof key, "device%u", i);
        if (ok && web_decode_base64_field(fields, key, device))
            ok = strchr(device, ',') == NULL && append_text(builder, ",device=") &&
                 append_text(builder, device);
    }
    return ok;
}

/* Appends the run's own path in the runtime folder. `kind` is "folder" for its mount point, "file"
 * for its output, or "text" for an input file. A text goes into a file because an argument would be
 * visible in the process list. */
static bool expand_temp_path(const struct args_builder *builder, const char *kind)
{
    const struct web_server *server = builder->request->server;
    char name[WEB_NAME_TEXT];
    struct sl_view text;

    web_run_temp_file_name(builder->run, name);
    if (strcmp(kind, "folder") == 0 &&
        server->os->mkdirat(server->os->self, server->runtime->dir.fd, name, 0700) != 0)
        return false;
    if (strcmp(kind, "text") == 0 &&
        (sl_json_get_text(builder->request->fields, "text", &text, NULL) != SL_OK ||
         text.len > TEXT_MAX || web_runtime_write_file(server->runtime, name, text, NULL) != SL_OK))
        return false;
    return append_text(builder, server->runtime->path) && append_text(builder, "/") &&
           append_text(builder, name);
}

/* Appends the path of a file that the window has sent (upload.c). `number` is "" for the first. */
static bool append_upload_path(const struct args_builder *builder, const char *number)
{
    return expand_temp_path(builder, "file") && append_text(builder, ".") &&
           append_text(builder, number[0] != '\0' ? number : "0");
}

/* Appends one argument ALIAS=FILE for each uploaded contact file. */
static bool append_contact_args(const struct args_builder *builder)
{
    char key[24], alias[SL_PATH_MAX + 1];
    bool ok = true;

    for (unsigned i = 0; i < WEB_UPLOADS_MAX && ok; i++) {
        (void)snprintf(key, sizeof key, "alias%u", i);
        if (!web_decode_base64_field(builder->request->fields, key, alias))
            return i > 0;
        ok = strpbrk(alias, "=/") == NULL && (i == 0 || end_arg(builder)) &&
             append_text(builder, alias) && append_text(builder, "=") &&
             append_upload_path(builder, key + strlen("alias"));
    }
    return ok;
}

/* The home may not exist yet when the first kit is written to it. If it cannot be created, the
 * command reports the error. */
static bool expand_home(const struct args_builder *builder)
{
    SL_AUTO_FREE(home) *home = NULL;

    (void)sl_home_open(builder->request->server->os, builder->request->settings->home, true, &home,
                       NULL);
    return append_text(builder, builder->request->settings->home);
}

/* Requires a URL scheme, which excludes a local folder and "@FILE". */
static bool is_server_url(const char *location)
{
    size_t scheme = strspn(location, "abcdefghijklmnopqrstuvwxyz3");

    return scheme > 0 && strncmp(location + scheme, "://", 3) == 0;
}

/* Parcels are read from a connected disk, or from a folder in the user's own folder. */
static bool is_allowed_parcel_source(const struct web_server *server, const char *path)
{
    const char *own = server->options->person;

    return web_is_connected_disk(server, path) ||
           (own != NULL && strncmp(path, own, strlen(own)) == 0 && path[strlen(own)] == '/' &&
            web_path_has_no_dotdot(path));
}

/* An item is a file or folder anywhere on a connected disk, or in the user's own folder. */
static bool append_item(const struct args_builder *builder, const char *path)
{
    const struct web_server *server = builder->request->server;

    return web_path_has_no_dotdot(path) &&
           (web_is_on_connected_disk(server, path) || is_allowed_parcel_source(server, path)) &&
           append_text(builder, path);
}

static bool expand_item(const struct args_builder *builder, const char *path)
{
    (void)snprintf(builder->run->name, sizeof builder->run->name, "%s", path);
    return append_item(builder, path);
}

/* Appends one argument for each of the fields item0, item1 and so on. */
static bool append_item_args(const struct args_builder *builder)
{
    char key[24], path[SL_PATH_MAX + 1];
    struct sl_view field;

    for (unsigned i = 0;; i++) {
        (void)snprintf(key, sizeof key, "item%u", i);
        if (sl_json_get_text(builder->request->fields, key, &field, NULL) != SL_OK)
            return i > 0;
        if (!web_decode_base64_field(builder->request->fields, key, path) ||
            (i > 0 && !end_arg(builder)) || !append_item(builder, path))
            return false;
    }
}

/* An empty value removes a detail from the review of a testimony. */
static bool is_cleared_detail(const struct args_builder *builder, const char *key)
{
    struct sl_view value;

    return (strcmp(key, "date") == 0 || strcmp(key, "until") == 0 || strcmp(key, "act") == 0 ||
            strcmp(key, "alias") == 0) &&
           sl_json_get_text(builder->request->fields, key, &value, NULL) == SL_OK && value.len == 0;
}

static bool expand_placeholder(const struct args_builder *builder, const char *key)
{
    const struct web_server *server = builder->request->server;
    char value[SL_PATH_MAX + 1];

    /* These fields only switch their option on. */
    if (strcmp(key, "shrink") == 0 || strcmp(key, "revoked") == 0 || strcmp(key, "new") == 0 ||
        strcmp(key, "unneeded") == 0 || strcmp(key, "anyway") == 0)
        return true;
    if (strcmp(key, "keepers") == 0)
        return append_keeper_args(builder);
    if (strcmp(key, "home") == 0)
        return expand_home(builder);
    if (strcmp(key, "folder") == 0 || strcmp(key, "file") == 0 || strcmp(key, "text") == 0)
        return expand_temp_path(builder, key);
    if (strncmp(key, "upload", strlen("upload")) == 0)
        return append_upload_path(builder, key + strlen("upload"));
    if (strcmp(key, "contacts") == 0)
        return append_contact_args(builder);
    if (strcmp(key, "items") == 0)
        return append_item_args(builder);
    if (!web_decode_base64_field(builder->request->fields, key, value))
        return is_cleared_detail(builder, key);
    if (strcmp(key, "source") == 0)
        return is_allowed_parcel_source(server, value) && append_text(builder, value);
    if (strcmp(key, "prepared") == 0)
        return is_prepared_disk(value) && append_text(builder, value);
    if (strcmp(key, "item") == 0)
        return expand_item(builder, value);
    if (strcmp(key, "server") == 0)
        return is_server_url(value) && append_text(builder, value);
    if (strcmp(key, "setup") == 0 && strcmp(value, builder->request->settings->home) == 0)
        return append_text(builder, value);
    if (strcmp(key, "stick") == 0 ||
        strcmp(key, "setup") == 0) /* These fields name a key folder, which may not exist yet. */
        return web_path_has_no_dotdot(value) && web_is_on_connected_disk(server, value) &&
               append_text(builder, value);
    if (strcmp(key, "name") == 0 && (strchr(value, '/') != NULL || !web_path_has_no_dotdot(value)))
        return false;
    /* With '=' or ',', a keeper's name could also set its location. */
    if (strcmp(key, "keeper") == 0 && strpbrk(value, "=,") != NULL)
        return false;
    if (strcmp(key, "roll") == 0 || strcmp(key, "what") == 0)
        memcpy(builder->run->name, value, sizeof value);
    if (strcmp(key, "place") == 0 && server->options->person != NULL &&
        strcmp(value, server->options->person) == 0)
        return append_text(builder, value);
    if (strcmp(key, "disk") != 0 && strcmp(key, "place") != 0)
        return append_text(builder, value);
    memcpy(builder->run->disk, value, sizeof value);
    return web_is_connected_disk(server, value) && append_text(builder, value);
}

/* An argument that ends in {each} is repeated for the fields each0, each1 and so on, if any. */
static bool append_repeated_arg(const struct args_builder *builder, struct sl_view option)
{
    char key[24], value[SL_PATH_MAX + 1];

    for (unsigned i = 0;; i++) {
        (void)snprintf(key, sizeof key, "each%u", i);
        if (!web_decode_base64_field(builder->request->fields, key, value))
            return true;
        if (sl_buf_put(builder->args, option, NULL) != SL_OK || !append_arg(builder, "", value))
            return false;
    }
}

/* An argument that ends with {name?} is left out if that field is absent or empty. */
static bool should_omit_optional_arg(const struct args_builder *builder, const char *pattern)
{
    const char *field = strrchr(pattern, '{');
    struct sl_view value = { 0 };
    char key[16];

    if (field == NULL || strchr(field, '?') == NULL)
        return false;
    (void)snprintf(key, sizeof key, "%.*s", (int)strcspn(field + 1, "?"), field + 1);
    return sl_json_get_text(builder->request->fields, key, &value, NULL) != SL_OK || value.len == 0;
}

static bool expand_arg_pattern(const struct args_builder *builder, const char *pattern)
{
    const char *each = strstr(pattern, "{each}");

    if (should_omit_optional_arg(builder, pattern))
        return true;
    if (each != NULL)
        return append_repeated_arg(
            builder, (struct sl_view){ (const uint8_t *)pattern, (size_t)(each - pattern) });
    for (struct sl_view rest = sl_view_of(pattern); rest.len > 0;) {
        struct sl_view literal = sl_view_until(&rest, '{'), field = sl_view_until(&rest, '}');
        char key[16];
        if (sl_buf_put(builder->args, literal, NULL) != SL_OK)
            return false;
        if (field.len == 0)
            break;
        field = sl_view_until(&field, '?');
        (void)snprintf(key, sizeof key, "%.*s", (int)field.len, field.at);
        if (!expand_placeholder(builder, key))
            return false;
    }
    return end_arg(builder);
}

/* ---- appending the options that select the kit or key folder ---- */

static bool is_allowed_key_path(const struct web_request *request, const char *path)
{
    const struct web_settings *settings = request->settings;
    size_t len = strlen(settings->home);

    if (strcmp(path, settings->kit) == 0 || strcmp(path, settings->home) == 0)
        return true;
    if (strncmp(path, settings->home, len) == 0 && path[len] == '/')
        return web_path_has_no_dotdot(path + len);
    return web_path_has_no_dotdot(path) && web_is_on_connected_disk(request->server, path);
}

static bool append_key_args(const struct args_builder *builder)
{
    const struct web_request *request = builder->request;
    char production[SL_PATH_MAX + 1], *key_path = builder->run->key_path;

    if (web_decode_base64_field(request->fields, "kit", key_path))
        return is_allowed_key_path(request, key_path) &&
               append_arg(builder, "--home=", request->settings->home) &&
               append_arg(builder, "--kit=", key_path);
    return web_decode_base64_field(request->fields, "home", key_path) &&
           is_allowed_key_path(request, key_path) &&
           web_decode_base64_field(request->fields, "production", production) &&
           append_arg(builder, "--home=", key_path) &&
           append_arg(builder, "--production=", production);
}

static bool append_derived_keys_option(const struct args_builder *builder)
{
    char count[16];

    web_derived_keys_select(builder->request, builder->run);
    (void)snprintf(count, sizeof count, "%u", builder->run->keys.count);
    return !builder->run->keys.exchanges ||
           append_arg(builder, "--" SL_DERIVED_KEYS_OPTION "=", count);
}

/* Always names a source for the passphrase. Otherwise the command would ask for it at a terminal
 * that nobody watches. */
static bool append_common_options(const struct args_builder *builder)
{
    const struct web_settings *settings = builder->request->settings;
    bool use_stdin = builder->request->input.len > 0 || settings->passphrase_option[0] == '\0';
    bool ok =
        append_arg(builder, "--json", "") && append_arg(builder, "--progress=json", "") &&
        append_arg(builder, use_stdin ? "--passphrase-fd=0" : settings->passphrase_option, "") &&
        append_derived_keys_option(builder);

    for (unsigned i = 0; i < WEB_EXTRA_OPTIONS_MAX && ok; i++)
        ok = settings->extra_options[i][0] == '\0' ||
             append_arg(builder, settings->extra_options[i], "");
    return ok && ((builder->run->job->flags & WEB_KEYLESS) != 0 || append_key_args(builder));
}

bool web_job_build_command(const struct web_request *request, struct web_run *run,
                           struct sl_buf *args)
{
    const struct args_builder builder = { request, run, args };
    struct sl_view name;

    if (sl_json_get_text(request->fields, "errand", &name, NULL) != SL_OK)
        return false;
    for (size_t i = 0; i < sizeof JOBS / sizeof *JOBS; i++)
        if (sl_view_is(name, JOBS[i].name))
            run->job = &JOBS[i];
    if (run->job == NULL)
        return false;
    const char *const *patterns = run->job->args;
    bool ok = append_arg(&builder, request->server->options->program, "") &&
              append_arg(&builder, patterns[0], "") && append_common_options(&builder);
    /* A row that fills the array has no NULL at its end. The compiler warns of a longer row. */
    for (size_t i = 1; ok && i < sizeof run->job->args / sizeof *patterns && patterns[i] != NULL;
         i++)
        ok = expand_arg_pattern(&builder, patterns[i]);
    return ok;
}
