/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Entries that only a bundle or the key folder has: each is judged by its own signature.
 */
#include "journal/bundle.h"
#include "journal/remembered.h"
#include "journal/roles.h"
#include "journal/sample_authors.h"

/* Writes an entry into a set, and to no keeper. */
static void enclose(struct cast *c, struct sl_session_writer *w, uint32_t kind,
                    const struct sl_buf *body, struct sl_entry_set *to)
{
    SL_AUTO_CLEAR(buf) salted = sl_buf_upto(SL_STORED_ENTRY_BYTES),
                       plain = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    SL_AUTO_CLEAR(encrypted_entry) out = { 0 };
    struct sl_entry_args in = { .kind = kind };
    struct sl_stored_entry stored_entry;

    CHECK_EQ(sl_stored_entry_salt_body(sl_buf_view(body), &salted, in.journal_body_hash, NULL),
             SL_OK);
    in.journal_body = sl_buf_view(&salted);
    CHECK_EQ(sl_session_writer_make_entry(w, &in, &out, NULL), SL_OK);
    CHECK_EQ(sl_stored_entry_decrypt((struct sl_view){ out.copies, SL_STORED_ENTRY_BYTES },
                                     &c->writer.vault->journal_identity, 1, &plain, &stored_entry,
                                     NULL),
             SL_OK);
    CHECK_EQ(sl_entry_set_add(to, &stored_entry, NULL), SL_OK);
}

/* Entries in which `signer` authorises the kit, and a check-in, which no bundle can enclose. */
static struct sl_buf content_by(struct cast *c, struct sl_sign_key *signer, unsigned count)
{
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096);
    SL_AUTO_CLEAR(entry_set) set = { 0 };
    SL_AUTO_FREE(session_writer) *w = writer_author(&c->writer, signer);
    struct sl_buf content = sl_buf_upto(SL_BUNDLE_CONTENT_MAX);
    struct sl_author_body kit = { .role = SL_ROLE_CAPTURE, .alias = "set" };

    sl_sign_get_public_key(&c->capture, kit.key);
    CHECK_EQ(sl_author_body_write(&kit, &body, NULL), SL_OK);
    for (unsigned i = 0; i < count; i++)
        enclose(c, w, SL_ENTRY_AUTHOR, &body, &set);
    enclose(c, w, SL_ENTRY_CHECK_IN, &body, &set);
    CHECK_EQ(sl_entry_set_write(&set, &content, NULL), SL_OK);
    return content;
}

/* Returns the number of pieces. */
static unsigned write_pieces(struct cast *c, const struct sl_buf *content, unsigned max)
{
    SL_AUTO_CLEAR(buf) bundle = sl_buf_upto(SL_BUNDLE_BYTES_MAX);
    SL_AUTO_CLEAR(buf) body = sl_buf_upto(4096), salted = sl_buf_upto(4096);
    SL_AUTO_FREE(session_writer) *w = writer_author(&c->writer, &c->capture);
    struct sl_entry_args in = { .kind = SL_ENTRY_OPENED };
    unsigned count = 0;

    CHECK_EQ(sl_session_start_body_write(&(struct sl_session_start_body){ .role = SL_ROLE_CAPTURE },
                                         &body, NULL),
             SL_OK);
    CHECK_EQ(sl_stored_entry_salt_body(sl_buf_view(&body), &salted, in.journal_body_hash, NULL),
             SL_OK);
    in.journal_body = sl_buf_view(&salted);
    CHECK_EQ(
        sl_bundle_encrypt(sl_buf_view(content), &c->writer.vault->journal_recipient, &bundle, NULL),
        SL_OK);
    for (struct sl_view rest = sl_buf_view(&bundle);
         count < max && sl_bundle_attach_next_piece(&rest, &in); count++) {
        writer_raw(&c->writer, w, &in, WRITER_ALL, NULL);
        in = (struct sl_entry_args){ .kind = SL_ENTRY_BUNDLE };
    }
    cast_writes(c, w, SL_ENTRY_PART);
    return count;
}

static unsigned write_roll(struct cast *c, const struct sl_buf *content)
{
    return write_pieces(c, content, UINT32_MAX);
}

static bool knows_kit(const struct cast *c, const struct sl_journal *j)
{
    uint8_t key[SL_SIGN_PUBLIC_BYTES];
    char alias[SL_ALIAS_MAX + 1];

    sl_sign_get_public_key(&c->capture, key);
    return j != NULL && sl_journal_role_of(j, key, alias) == SL_ROLE_CAPTURE;
}

/* BUNDLE-3, BUNDLE-5, BUNDLE-7 */
static void bundle__of_two_pieces_is_read_and_remembered(void)
{
    struct cast c;

    cast_new(&c);
    {
        SL_AUTO_CLEAR(buf) content = content_by(&c, &c.writer.vault->sign_key, 150);
        SL_AUTO_FREE(home) *home = NULL;
        CHECK_EQ(write_roll(&c, &content), 2);
        CHECK_EQ(write_roll(&c, &content), 2);
        SL_AUTO_FREE(journal) *j = writer_read(&c.writer, false), *people = NULL, *alone = NULL;
        CHECK_EQ(j->roll_count, 2);
        CHECK_EQ(j->entry_count, 150 + 2 * 3);
        CHECK_EQ(sl_remembered_count_held_by_no_keeper(j), 150);
        CHECK_EQ(j->missing + j->untrusted, 0);
        CHECK_EQ(sl_home_open(sl_os_real(), folder_path(c.writer.dir, "home"), true, &home, NULL),
                 SL_OK);
        CHECK_EQ(sl_journal_load_control_entries(home, c.writer.vault, SL_TIMEOUT_INTERACTIVE, NULL,
                                                 &people, NULL),
                 SL_OK);
        CHECK_EQ(sl_remembered_load_journal(home, c.writer.vault, &alone, NULL), SL_OK);
        CHECK(knows_kit(&c, people) && knows_kit(&c, alone));
    }
    cast_end(&c);
}

/* BUNDLE-6, BUNDLE-8 */
static void bundle__that_is_forged_or_damaged_authorises_nobody(void)
{
    struct cast c, other;

    cast_new(&c);
    cast_new(&other);
    {
        SL_AUTO_CLEAR(buf) own = content_by(&c, &c.capture, 1);
        SL_AUTO_CLEAR(buf) foreign = content_by(&other, &c.writer.vault->sign_key, 1);
        SL_AUTO_CLEAR(buf) real = content_by(&c, &c.writer.vault->sign_key, 1);
        const size_t signature = 16 + SL_ENTRY_RECORD_BYTES;
        write_roll(&c, &own);
        write_roll(&c, &foreign);
        real.at[signature] ^= 1;
        write_roll(&c, &real);
        real.at[signature] ^= 1;
        real.len--;
        write_roll(&c, &real);
        SL_AUTO_FREE(journal) *j = writer_read(&c.writer, false);
        CHECK_EQ(j->roll_count, 0);
        CHECK_EQ(j->revoked_count, 4);
        CHECK_EQ(sl_remembered_count_held_by_no_keeper(j), 0);
        real.len++;
        write_roll(&c, &real);
        SL_AUTO_FREE(journal) *then = writer_read(&c.writer, false);
        CHECK_EQ(then->roll_count, 5);
    }
    cast_end(&other);
    cast_end(&c);
}

static void bundles__that_are_skipped_are_recorded(void)
{
    struct cast c;

    cast_new(&c);
    {
        SL_AUTO_CLEAR(buf) content = content_by(&c, &c.writer.vault->sign_key, 150);
        for (unsigned i = 0; i < 32; i++)
            write_pieces(&c, &content, 1);
        SL_AUTO_FREE(journal) *at_limit = writer_read(&c.writer, false);
        CHECK(!at_limit->bundles_skipped);
        write_pieces(&c, &content, 1);
        SL_AUTO_FREE(journal) *over_limit = writer_read(&c.writer, false);
        CHECK(over_limit->bundles_skipped);
    }
    cast_end(&c);
}

/* BUNDLE-1, BUNDLE-2 */
static void set__is_read_only_if_it_ends_after_an_entry(void)
{
    struct cast c;
    unsigned read = 0;

    cast_new(&c);
    SL_AUTO_CLEAR(buf) content = content_by(&c, &c.capture, 1);
    for (size_t len = 0; len <= content.len; len++) {
        SL_AUTO_CLEAR(entry_set) set = { 0 };
        read += sl_entry_set_read((struct sl_view){ content.at, len }, &set, NULL) == SL_OK;
    }
    CHECK_EQ(read, 3);
    memset(content.at + 16 + SL_ENTRY_RECORD_BYTES + SL_SIGNATURE_BYTES, 0xff, 4);
    SL_AUTO_CLEAR(entry_set) none = { 0 };
    CHECK_EQ(sl_entry_set_read(sl_buf_view(&content), &none, NULL), SL_E_BROKEN);
    cast_end(&c);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(bundle__of_two_pieces_is_read_and_remembered),
        CASE(bundle__that_is_forged_or_damaged_authorises_nobody),
        CASE(bundles__that_are_skipped_are_recorded),
        CASE(set__is_read_only_if_it_ends_after_an_entry),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
