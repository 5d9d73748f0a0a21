/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Imports the acknowledgements that trustees sent to the administrator as files: their acceptance
 * and their signing key. Writes them to the journal on the trustees' behalf.
 */
#include <stdio.h>

#include "base/message.h"
#include "format/control_bodies.h"
#include "members/invitation_check.h"
#include "members/signers_state.h"
#include "open_production/open.h"
#include "open_production/sync_journal.h"
#include "quorum/answer.h"
#include "user_files/files.h"
#include "user_files/incoming.h"

struct ack_import {
    struct sl *sl;
    struct sl_production prod;
    struct sl_journal *journal;
    struct sl_entry_writer *writer; /* NULL until there is a new entry to write */
    struct sl_acceptances acceptances;
    uint32_t announced; /* bit i: trustee i's signing key was imported in this run */
};

static sl_rc write_journal_entry(struct ack_import *import, uint32_t kind,
                                 struct sl_view journal_body, struct sl_err *err)
{
    struct sl_entry_content content = { .kind = kind, .journal_body = journal_body };

    if (import->writer == NULL)
        SL_TRY(sl_entry_writer_open(import->sl, import->prod.home, import->prod.vault,
                                    import->journal, false, &import->writer, err));
    return sl_entry_writer_add(import->writer, &content, err);
}

static void set_result_trustee(const struct ack_import *import, unsigned number, bool known,
                               struct sl_ack_imported *ret)
{
    (void)snprintf(ret->alias, sizeof ret->alias, "%s",
                   import->prod.vault->trustees[number - 1].alias);
    ret->known = ret->known && known;
}

static sl_rc import_signing_key(struct ack_import *import, struct sl_view body,
                                struct sl_ack_imported *ret, struct sl_err *err)
{
    unsigned number = 0;
    bool known = false;

    SL_TRY(sl_signers_verify_announcement(import->prod.vault, import->journal, body, &number,
                                          &known, err));
    known = known || (import->announced >> number & 1) != 0;
    set_result_trustee(import, number, known, ret);
    ret->signing_key = true;
    import->announced |= 1u << number;
    return known ? SL_OK : write_journal_entry(import, SL_ENTRY_SIGNING_KEY, body, err);
}

static sl_rc import_acceptance(struct ack_import *import, struct sl_view answer,
                               struct sl_ack_imported *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    struct sl_acceptance_body fields = { answer };
    unsigned number = 0;

    SL_TRY(sl_quorum_verify_acceptance(import->prod.vault, answer, &number, err));
    bool known = (import->acceptances.accepted >> number & 1) != 0;
    set_result_trustee(import, number, known, ret);
    ret->accepted = true;
    import->acceptances.accepted |= 1u << number;
    if (known)
        return SL_OK;
    SL_TRY(sl_acceptance_body_write(&fields, &body, err));
    return write_journal_entry(import, SL_ENTRY_ACCEPTED, sl_buf_view(&body), err);
}

static sl_rc import_encrypted_ack(struct ack_import *import, struct sl_view encrypted,
                                  struct sl_ack_imported *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(SL_ANSWER_BYTES);
    /* An older acknowledgement may be encrypted only to the first administrator's own key. */
    struct sl_age_identity *const identities[] = { import->prod.vault->person,
                                                   import->prod.vault->journal_identity };

    sl_rc rc = sl_age_decrypt(encrypted, identities, 2, &body, err);
    /* A text for another key is skipped. It is an answer to somebody's request, or an older
     * acknowledgement's copy for the first administrator. */
    if (rc == SL_E_REFUSED)
        return SL_OK;
    SL_TRY(rc);
    rc = import_signing_key(import, sl_buf_view(&body), ret, err);
    return rc == SL_E_MISSING ? import_acceptance(import, sl_buf_view(&body), ret, err) : rc;
}

static sl_rc import_ack_file(struct ack_import *import, const char *path,
                             struct sl_ack_imported *ret, struct sl_err *err)
{
    SL_AUTO_CLEAR(incoming) file_text = { 0 };

    *ret = (struct sl_ack_imported){ .known = true };
    SL_TRY(sl_incoming_read(import->sl, path, SL_INCOMING_ANSWER, 0, &file_text, err));
    for (size_t i = 0; i < SL_ARMOR_TEXTS_MAX; i++) {
        SL_AUTO_CLEAR(buf) encrypted = sl_buf_upto(SL_ARMOR_TEXT_MAX);
        sl_rc rc = sl_file_decode_nth_armored_text(path, file_text.bytes, SL_ARMOR_TEXT_ANSWER, i,
                                                   &encrypted, err);
        if (rc == SL_E_MISSING && i > 0)
            break;
        SL_TRY(rc);
        rc = import_encrypted_ack(import, sl_buf_view(&encrypted), ret, err);
        if (rc != SL_OK)
            return sl_note(err, rc, _("reading '%s'"), sl_printable(path).text);
    }
    if (ret->accepted || ret->signing_key)
        return SL_OK;
    sl_rc rc =
        sl_fail_as(err, SL_E_REFUSED, SL_TAG("file-for-other"),
                   _("this trustee's answer is addressed to somebody else, so this key folder "
                     "cannot import it"));
    return sl_note(err, rc, _("reading '%s'"), sl_printable(path).text);
}

static sl_rc import_ack_files(struct ack_import *import, const struct sl_key_location *at,
                              const char *const *files, size_t count, struct sl_ack_imported *ret,
                              struct sl_err *err)
{
    SL_TRY(sl_production_open_requiring_role(import->sl, at, SL_ROLE_ADMIN, &import->prod, err));
    SL_TRY(sl_production_sync_journal(import->sl, &import->prod, false, &import->journal, err));
    SL_TRY(sl_quorum_tally_acceptances(import->prod.vault, import->journal, &import->acceptances,
                                       err));
    for (size_t i = 0; i < count; i++)
        SL_TRY(import_ack_file(import, files[i], &ret[i], err));
    if (import->writer == NULL)
        return SL_OK;
    SL_TRY(sl_entry_writer_commit(import->writer, err));
    SL_TRY(sl_entry_writer_send(import->writer, err));
    return sl_entry_writer_check_delivered(import->writer, err);
}

/* Implements `acks`: imports the trustees' acknowledgements from files. */
sl_rc sl_import_acknowledgements(struct sl *sl, const struct sl_key_location *at,
                                 const char *const *files, size_t count,
                                 struct sl_ack_imported *ret, struct sl_err *err)
{
    struct ack_import import = { .sl = sl };

    if (count == 0)
        return sl_fail(err, SL_E_USAGE,
                       _("name the files in which trustees confirm that they accepted their "
                         "invitations: --in FILE"));
    sl_rc rc = import_ack_files(&import, at, files, count, ret, err);
    sl_entry_writer_free(import.writer);
    sl_journal_free(import.journal);
    sl_production_clear(&import.prod);
    return rc;
}
