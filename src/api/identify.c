/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Says what a file or a saved mail contains, so that a window can lead to the right screen.
 */
#include <safelight/identify.h>

#include "base/message.h"
#include "context/files.h"
#include "text/text.h"
#include "trustees/trustee_history.h"

struct identifying {
    struct sl_view file;
    sl_identified *each;
    void *who;
    bool found, damaged;
};

static void report(struct identifying *i, const char *kind, const char *name)
{
    i->found = true;
    i->each(i->who, kind, name);
}

static sl_rc request_id(struct sl_view bytes, char ret[SL_REQUEST_ID_TEXT])
{
    struct sl_request request;

    SL_TRY(sl_request_read(bytes, &request, NULL));
    sl_request_text(&request, ret);
    return SL_OK;
}

static void find_texts(struct identifying *i, enum sl_post_kind kind, const char *called)
{
    for (size_t n = 0; n < SL_POST_TEXTS_MAX; n++) {
        SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_POST_TEXT_MAX);
        struct sl_person_card contact = { 0 };
        char id[SL_REQUEST_ID_TEXT] = "";
        sl_rc rc = sl_post_read(kind, i->file, n, &bytes, NULL);
        if (rc == SL_E_MISSING || rc == SL_E_USAGE)
            return;
        if (rc == SL_OK && kind == SL_POST_CARD)
            rc = sl_card_read(sl_buf_view(&bytes), &contact, NULL);
        if (rc == SL_OK && kind == SL_POST_REQUEST)
            rc = request_id(sl_buf_view(&bytes), id);
        if (rc == SL_OK)
            report(i, called, kind == SL_POST_CARD ? contact.name : id[0] != '\0' ? id : NULL);
        i->damaged |= rc != SL_OK;
    }
}

/* The content is encrypted, so only the header can tell these apart. */
static void report_age(struct identifying *i, struct sl_view file, const char *with_passphrase,
                       const char *with_key)
{
    size_t header = 0;
    bool passphrase = false;

    if (sl_age_header_length(file, &header, NULL) == SL_OK &&
        sl_age_header_wants_passphrase((struct sl_view){ file.at, header }, &passphrase, NULL) ==
            SL_OK)
        report(i, passphrase ? with_passphrase : with_key, NULL);
    else
        i->damaged = true;
}

/* Only the first counts: a key file has its invitation behind it. */
static void find_armored(struct identifying *i)
{
    SL_AUTO_CLEAR(buf) bytes = sl_buf_upto(SL_TEXT_ROOM(i->file.len));
    const sl_rc rc = sl_text_armored_at(i->file, 0, &bytes, NULL);

    if (rc == SL_OK)
        report_age(i, sl_buf_view(&bytes), "key-file", "invitation");
    i->damaged |= rc == SL_E_USAGE;
}

static sl_rc find_binary(void *who, struct sl_view part, struct sl_err *)
{
    if (sl_text_is_age(part))
        report_age(who, part, "kit", "encrypted");
    return SL_OK;
}

sl_rc sl_identify_file(struct sl *sl, const char *path, sl_identified *each, void *who,
                       struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(SL_POST_INPUT_MAX);
    SL_AUTO_FREE(secret) *invitation = NULL;

    sl_rc rc = sl_file_read(sl, path, _("file of this kind"), &file, err);
    SL_TRY(rc == SL_E_BROKEN ? sl_fail_kind(err, SL_E_USAGE, "unknown-file") : rc);
    struct identifying i = { .file = sl_buf_view(&file), .each = each, .who = who };
    find_armored(&i);
    find_texts(&i, SL_POST_CARD, "contact");
    find_texts(&i, SL_POST_REQUEST, "request");
    find_texts(&i, SL_POST_ANSWER, "answer");
    SL_TRY(sl_text_mail_parts(i.file, find_binary, &i, err));
    rc = sl_keeper_invitation_find(i.file, &invitation, NULL);
    if (rc == SL_OK || rc == SL_E_REFUSED)
        report(&i, "keeper-invitation", NULL);
    if (i.damaged || rc == SL_E_USAGE) {
        (void)sl_fail(err, SL_E_USAGE,
                      _("the text was changed in transit: characters are missing or altered\n"
                        "  ask the sender to send it again as an attached file"));
        return sl_fail_kind(err, SL_E_USAGE, "damaged");
    }
    if (i.found)
        return SL_OK;
    (void)sl_fail(err, SL_E_USAGE, _("Safelight recognises nothing in '%s'"), sl_show(path).text);
    return sl_fail_kind(err, SL_E_USAGE, "unknown-file");
}
