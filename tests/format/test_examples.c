/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The worked examples of docs/format/, made again from fixed keys and the fixed stream: each page
 * must hold exactly the block that comes out here. A block that differs is printed, to be looked
 * at before it is pasted: a change of these bytes is a change of the format.
 */
#include <stdarg.h>

#include "base/hex.h"
#include "control_body_samples.h"
#include "format/internal.h"
#include "format/manifest.h"
#include "format/pack_header.h"
#include "format/part.h"
#include "whole_entry.h"

#define PAGE_MAX 65536

static char block[PAGE_MAX];
static size_t block_bytes;

__attribute__((format(printf, 1, 2))) static void say(const char *fmt, ...)
{
    va_list ap;

    va_start(ap, fmt);
    int len = vsnprintf(block + block_bytes, sizeof block - block_bytes, fmt, ap);
    va_end(ap);
    block_bytes += (size_t)len;
}

static void begin(void)
{
    fixed_start();
    block_bytes = 0;
    say("```\n");
}

static void say_hex(const char *what, struct sl_view in)
{
    char text[256] = { 0 };

    sl_hex_encode(in, text);
    say("%-10s %s\n", what, text);
}

static void say_sum(const char *what, struct sl_view in)
{
    uint8_t sum[SL_SHA256_BYTES];

    sl_sha256_of(in, sum);
    say("SHA-256 of %s (%zu bytes):\n", what, in.len);
    say_hex("", view_of(sum, sizeof sum));
}

static void dump(const char *what, struct sl_view in)
{
    say("%s, %zu bytes:\n", what, in.len);
    for (size_t at = 0; at < in.len; at += 32) {
        char text[65] = { 0 };
        sl_hex_encode(view_of(in.at + at, in.len - at < 32 ? in.len - at : 32), text);
        say("%04zx  %s\n", at, text);
    }
}

/* Whether docs/format/<name>.md holds the block. */
static void page_holds_it(const char *name)
{
    static char page[PAGE_MAX];
    const char *source = getenv("SL_SOURCE");
    char path[4096];

    say("```\n");
    (void)snprintf(path, sizeof path, "%s/docs/format/%s.md", source != NULL ? source : ".", name);
    FILE *f = fopen(path, "re");
    CHECK(f != NULL);
    if (f == NULL)
        return;
    page[fread(page, 1, sizeof page - 1, f)] = '\0';
    (void)fclose(f);
    if (strstr(page, block) != NULL)
        return;
    check_that(0, "the page holds this block", __FILE__, __LINE__);
    for (char *line = strtok(block, "\n"); line != NULL; line = strtok(NULL, "\n"))
        printf("#| %s\n", line);
}

static void say_name(enum sl_object_kind kind, uint64_t number, uint8_t shard, uint32_t attempt)
{
    struct sl_name_key key = { fixed_secret(FIXED_NAMES, 32) };
    struct sl_id keeper = fixed_id(FIXED_KEEPERS);
    char text[SL_OBJECT_TEXT];
    struct sl_object o;

    sl_object_derive_name(&key, kind, &keeper, number, shard, attempt, &o);
    sl_object_name_text(&o, text);
    say("%s number %llu, shard %u, attempt %u: %s\n", kind == SL_OBJECT_SHARD ? "pack" : "entry",
        (unsigned long long)number, shard, attempt, text);
    sl_secret_free(key.bytes);
}

static void example__names(void)
{
    begin();
    say_name(SL_OBJECT_SHARD, 7, 2, 0);
    say_name(SL_OBJECT_SHARD, 7, 2, 1);
    say_name(SL_OBJECT_ENTRY, 5, 0, 0);
    page_holds_it("names");
}

static void example__entry(void)
{
    uint8_t hash[SL_SHA256_BYTES];
    struct entry e;

    begin();
    make_entry(&e);
    dump("record", view_of(e.stored_entry.record_bytes, SL_ENTRY_RECORD_BYTES));
    say_hex("signature", view_of(e.stored_entry.signature, 32));
    say_hex("", view_of(e.stored_entry.signature + 32, 32));
    sl_entry_record_hash(e.stored_entry.record_bytes, e.stored_entry.signature, hash);
    say_hex("hash", view_of(hash, sizeof hash));
    page_holds_it("entry");
    clear_entry(&e);
}

static void example__session(void)
{
    uint8_t hash[SL_SHA256_BYTES];
    char number[SL_ROLL_NUMBER_TEXT];
    struct entry e;

    begin();
    make_entry(&e);
    dump("block", e.stored_entry.session);
    sl_session_block_hash(&e.session, hash);
    say("SHA-256 of it up to the certificate:\n");
    say_hex("", view_of(hash, sizeof hash));
    sl_session_roll_number(e.session.session, number);
    say("number of a roll that was begun in it: %s\n", number);
    page_holds_it("session");
    clear_entry(&e);
}

static void example__slip(void)
{
    static uint8_t sealed[SL_STORED_ENTRY_BYTES];
    SL_AUTO_CLEAR(buf) plain = sl_buf_upto(SL_STORED_ENTRY_BYTES);
    struct sl_age_identity *care = fixed_identity(FIXED_CARE);
    char recipient[SL_AGE_RECIPIENT_TEXT];
    struct sl_age_recipient to = fixed_recipient(FIXED_CARE);
    struct sl_stored_entry back;
    struct entry e;

    begin();
    make_entry(&e);
    seal(&e.stored_entry, sealed);
    CHECK_EQ(sl_stored_entry_decrypt(view_of(sealed, sizeof sealed), &care, 1, &plain, &back, NULL),
             SL_OK);
    sl_age_recipient_to_text(&to, recipient);
    say("care       %s\n", recipient);
    dump("heads", e.stored_entry.heads);
    dump("care body", e.stored_entry.journal_body);
    dump("content begins", view_of(plain.at, 16));
    say_sum("the body as it is sealed", e.stored_entry.body);
    say_sum("the content", sl_buf_view(&plain));
    say_sum("the slip", view_of(sealed, sizeof sealed));
    page_holds_it("stored-entry");
    sl_age_identity_free(care);
    clear_entry(&e);
}

static void example__pack(void)
{
    struct sl_pack_header h = { .epoch = 1, .number = 7 };
    uint8_t bytes[SL_PACK_HEADER_BYTES];
    struct sl_session s;

    begin();
    fixed_session(&s);
    memcpy(h.production, s.production, sizeof h.production);
    memcpy(h.session, s.session, sizeof h.session);
    h.locker = fixed_id(FIXED_LOCKER_ID);
    sl_pack_header_write(&h, bytes);
    dump("head", view_of(bytes, sizeof bytes));
    for (unsigned k = 1; k <= SL_NEED_MAX; k++)
        say("k = %2u: payload %8llu, plaintext %8llu, content %8llu\n", k,
            (unsigned long long)k * SL_SLICE_BYTES, (unsigned long long)sl_pack_plain_bytes(k),
            (unsigned long long)sl_pack_content_bytes(k));
    page_holds_it("pack");
}

/* A frame of one raw block, so that no version of zstd matters. */
static struct sl_buf raw_frame(const struct sl_buf *lines)
{
    struct sl_buf frame = sl_buf_upto(65536);
    struct sl_writer p = sl_writer_to(&frame, NULL);

    sl_writer_u32(&p, 0xfd2fb528);
    if (lines->len < 256) {
        sl_writer_u8(&p, 0x20);
        sl_writer_u8(&p, (uint8_t)lines->len);
    } else {
        sl_writer_u8(&p, 0x60);
        sl_writer_u16(&p, (uint16_t)(lines->len - 256));
    }
    sl_writer_u8(&p, (uint8_t)(lines->len << 3 | 1));
    sl_writer_u16(&p, (uint16_t)(lines->len >> 5));
    sl_writer_view(&p, sl_buf_view(lines));
    CHECK_EQ(sl_writer_finish(&p), SL_OK);
    return frame;
}

/* Two lines and their frame. */
static struct sl_buf example_frame(struct sl_buf *lines)
{
    struct sl_manifest_line folder = { .type = SL_MANIFEST_FOLDER, .path = "A001" };
    struct sl_manifest_line clip = { .type = SL_MANIFEST_FILE, .path = "A001/C0001.MXF" };

    folder.path_bytes = 4;
    folder.mode = 0755;
    folder.mtime_s = 1700000000;
    clip.path_bytes = 14;
    clip.mode = 0644;
    clip.mtime_s = 1700000001;
    clip.mtime_ns = 500000000;
    clip.size = clip.until = 11;
    sl_sha256_of(view_text("hello, clip"), clip.sha256);
    memset(clip.xxh128, 0xbb, sizeof clip.xxh128);
    clip.extent_count = 1;
    clip.extents[0] = (struct sl_extent){ .pack = 7, .offset = 0, .bytes = 11 };
    CHECK_EQ(sl_manifest_line_write(&folder, lines, NULL), SL_OK);
    CHECK_EQ(sl_manifest_line_write(&clip, lines, NULL), SL_OK);
    return raw_frame(lines);
}

/* A chain that was made longer, in the place of the card's. */
static void example_made(struct sl_buf *out)
{
    struct sl_manifest_line chain = { .type = SL_MANIFEST_FILE,
                                      .path = "ascmhl/ascmhl_chain.xml",
                                      .path_bytes = 23,
                                      .mode = 0644,
                                      .mtime_s = 1700000002,
                                      .size = 4,
                                      .until = 4,
                                      .extent_count = 1,
                                      .extents = { { .pack = 7, .offset = 11, .bytes = 4 } },
                                      .generated_kind = "mhl",
                                      .replaces = true,
                                      .chain = { .generations = 2 } };

    sl_sha256_of(view_text("2nd\n"), chain.sha256);
    memset(chain.xxh128, 0xbb, sizeof chain.xxh128);
    memset(chain.replaced_hash, 0xcc, sizeof chain.replaced_hash);
    memset(chain.chain.sha256, 0xdd, sizeof chain.chain.sha256);
    CHECK_EQ(sl_manifest_line_write(&chain, out, NULL), SL_OK);
}

/* The clip on a card that was offered again. */
static void example_earlier(const struct sl_buf *lines, struct sl_buf *out)
{
    static struct sl_manifest_line clip;
    const uint8_t *second = memchr(lines->at, '\n', lines->len);
    size_t at = (size_t)(second - lines->at) + 1;

    CHECK_EQ(sl_manifest_line_read(view_of(lines->at + at, lines->len - at - 1), &clip, NULL),
             SL_OK);
    memset(clip.extents[0].entry, 0xee, sizeof clip.extents[0].entry);
    CHECK_EQ(sl_manifest_line_write(&clip, out, NULL), SL_OK);
}

static sl_rc count_lines(void *who, const struct sl_manifest_line *line, struct sl_err *err)
{
    (void)line;
    (void)err;
    ++*(size_t *)who;
    return SL_OK;
}

static void example__part_and_manifest(void)
{
    SL_AUTO_CLEAR(buf) lines = sl_buf_upto(65536), header = sl_buf_upto(8192);
    SL_AUTO_CLEAR(buf) frame = example_frame(&lines), out = sl_buf_upto(65536);
    struct sl_age_recipient to = fixed_recipient(FIXED_LOCKER);
    struct sl_part part = { .roll = fixed_id(FIXED_ROLL), .pack_count = 1, .last = true };
    struct sl_part_journal_body care = { .first_pack = 7, .pack_count = 1, .verified = 5 };
    struct sl_age_key key = { 0 };
    size_t count = 0;

    begin();
    CHECK_EQ(sl_age_header_create_with_new_key(&to, 1, &header, &key, NULL), SL_OK);
    part.roll_name = view_text("A001");
    part.locker = fixed_id(FIXED_LOCKER_ID);
    part.epoch = 1;
    part.files = 1;
    part.bytes = 11;
    part.packs[0].number = 7;
    part.packs[0].header = sl_buf_view(&header);
    sl_random_bytes(part.packs[0].nonce, sizeof part.packs[0].nonce);
    part.inline_manifest = sl_buf_view(&frame);
    part.manifest_bytes = frame.len;
    part.manifest_raw_bytes = lines.len;
    sl_sha256_of(sl_buf_view(&frame), part.manifest_hash);
    CHECK_EQ(sl_manifest_walk(sl_buf_view(&frame), &part, 2, count_lines, &count, NULL), SL_OK);
    CHECK_EQ(count, 2);
    CHECK_EQ(sl_part_write(&part, &out, NULL), SL_OK);
    dump("part", view_of(out.at, out.len - frame.len));
    say("... and then the manifest\n");
    say_sum("the part", sl_buf_view(&out));
    out.len = 0;
    CHECK_EQ(sl_part_journal_body_write(&care, &out, NULL), SL_OK);
    dump("body for care", sl_buf_view(&out));
    uint8_t entry[SL_SHA256_BYTES];
    memset(entry, 0xee, sizeof entry);
    CHECK(sl_part_add_reused_pack(&care, entry, 3) && sl_part_add_reused_pack(&care, entry, 4));
    out.len = 0;
    CHECK_EQ(sl_part_journal_body_write(&care, &out, NULL), SL_OK);
    dump("the same where files lie in packs 3 and 4 of the part in entry 32 times ee",
         sl_buf_view(&out));
    page_holds_it("part");
    begin();
    say("%.*s", (int)lines.len, (const char *)lines.at);
    page_holds_it("manifest");
    begin();
    out.len = 0;
    example_made(&out);
    say("%.*s", (int)out.len, (const char *)out.at);
    page_holds_it("manifest");
    begin();
    out.len = 0;
    example_earlier(&lines, &out);
    say("%.*s", (int)out.len, (const char *)out.at);
    page_holds_it("manifest");
    begin();
    dump("frame begins", view_of(frame.at, 32));
    say_sum("the lines", sl_buf_view(&lines));
    say_sum("the frame", sl_buf_view(&frame));
    page_holds_it("manifest");
    sl_secret_free(key.bytes);
}

static sl_rc say_pieces(void *who, const struct sl_manifest_line *line, struct sl_err *err)
{
    struct sl_manifest_cursor cursor = { 0 };
    struct sl_extent piece;

    (void)who;
    (void)err;
    while (sl_manifest_next_piece(line, &cursor, &piece))
        say("piece in pack %llu: offset %llu, %llu bytes\n", (unsigned long long)piece.pack,
            (unsigned long long)piece.offset, (unsigned long long)piece.bytes);
    return SL_OK;
}

/* Shows the nonces (PART-21) and the pieces (MANIFEST-26) that the decoder finds, for k = 2. */
static void say_decoded(struct sl_view body)
{
    struct sl_part part = { 0 };

    CHECK_EQ(sl_part_read(body, 2, &part, NULL), SL_OK);
    for (size_t i = 0; i < part.pack_count; i++) {
        const struct sl_part_pack pack = sl_part_pack_at(&part, i);
        say("nonce of pack %llu:\n", (unsigned long long)pack.number);
        say_hex("", view_of(pack.nonce, sizeof pack.nonce));
    }
    CHECK_EQ(sl_manifest_walk(part.inline_manifest, &part, 2, say_pieces, NULL, NULL), SL_OK);
}

/* Completes `part` as one of version 2 whose manifest is `line`, and compares it with the page. */
static void page_holds_long_part(struct sl_part part, const struct sl_manifest_line *line)
{
    SL_AUTO_CLEAR(buf) text = sl_buf_upto(65536), header = sl_buf_upto(8192);
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(65536);
    const struct sl_age_recipient to = fixed_recipient(FIXED_LOCKER);
    const struct sl_part_journal_body journal_body = { .first_pack = part.packs[0].number,
                                                       .pack_count = part.pack_count,
                                                       .verified = 7 };
    struct sl_age_key key = { 0 };

    begin();
    CHECK_EQ(sl_manifest_line_write(line, &text, NULL), SL_OK);
    SL_AUTO_CLEAR(buf) frame = raw_frame(&text);
    CHECK_EQ(sl_age_header_create_with_new_key(&to, 1, &header, &key, NULL), SL_OK);
    sl_secret_free(key.bytes);
    sl_random_bytes(part.packs[0].nonce, sizeof part.packs[0].nonce);
    part.packs[0].header = sl_buf_view(&header);
    part.is_long = true;
    part.roll = fixed_id(FIXED_ROLL);
    part.roll_name = view_text("A001");
    part.locker = fixed_id(FIXED_LOCKER_ID);
    part.epoch = 1;
    memset(part.previous_part, 0xee, sizeof part.previous_part);
    part.inline_manifest = sl_buf_view(&frame);
    part.manifest_bytes = frame.len;
    part.manifest_raw_bytes = text.len;
    sl_sha256_of(sl_buf_view(&frame), part.manifest_hash);
    CHECK_EQ(sl_part_write(&part, &out, NULL), SL_OK);
    dump("part", sl_buf_view(&out));
    say("its manifest:\n%.*s", (int)text.len, (const char *)text.at);
    say_decoded(sl_buf_view(&out));
    out.len = 0;
    CHECK_EQ(sl_part_journal_body_write(&journal_body, &out, NULL), SL_OK);
    dump("journal body", sl_buf_view(&out));
    page_holds_it("part");
}

static void example__long_part(void)
{
    static uint8_t zeros[9000000];
    struct sl_manifest_line clip = { .type = SL_MANIFEST_FILE,
                                     .path = "A001/C0002.MXF",
                                     .path_bytes = 14,
                                     .mode = 0644,
                                     .mtime_s = 1700000003,
                                     .size = sizeof zeros,
                                     .until = sizeof zeros,
                                     .extent_count = 1,
                                     .extents = { { .pack = 133, .bytes = sizeof zeros } } };

    sl_sha256_of(view_of(zeros, sizeof zeros), clip.sha256);
    memset(clip.xxh128, 0xbb, sizeof clip.xxh128);
    page_holds_long_part(
        (struct sl_part){ .number = 2, .pack_count = 2, .packs = { { .number = 133 } } }, &clip);
}

static void example__part_without_packs(void)
{
    const struct sl_manifest_line folder = { .type = SL_MANIFEST_FOLDER,
                                             .path = "B",
                                             .path_bytes = 1,
                                             .mode = 0755,
                                             .mtime_s = 1700000004 };
    const struct sl_part part = {
        .number = 3, .last = true, .files = 3, .bytes = 1000000000, .packs = { { .number = 135 } }
    };

    page_holds_long_part(part, &folder);
}

/* PART-29 */
static void example__mark_of_a_long_roll(void)
{
    SL_AUTO_CLEAR(buf) out = sl_buf_upto(4096);
    const struct sl_part_journal_body body = { .pack_count = 64, .verified = 7 };
    struct sl_part_journal_body back = { 0 };
    uint8_t mark[SL_PART_EARLIER_BYTES] = { [40] = 1 };

    begin();
    memset(mark, 0xff, SL_SHA256_BYTES);
    CHECK_EQ(sl_part_journal_body_write(&body, &out, NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&out, (struct sl_view){ mark, sizeof mark }, NULL), SL_OK);
    CHECK_EQ(sl_part_journal_body_read(sl_buf_view(&out), &back, NULL), SL_OK);
    CHECK(back.pack_count == 64 && back.earlier_count == 0);
    dump("journal body", sl_buf_view(&out));
    page_holds_it("part");
}

static void example__bodies(void)
{
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(65536);
    struct sl_session_start_body opened = { .role = SL_ROLE_CAPTURE,
                                            .resumes = true,
                                            .resumed_entries = 3 };
    struct sl_session_end_body closed = { .packs = 12 };
    struct sl_author_body author = { .role = SL_ROLE_CAPTURE, .alias = "set" };
    static struct sl_setup_entry founding;
    uint8_t production[SL_PRODUCTION_BYTES];

    begin();
    CHECK_EQ(sl_buf_put(&b, view_of((uint8_t[SL_SALT_BYTES]){ 0 }, SL_SALT_BYTES), NULL), SL_OK);
    memset(b.at, 0x77, SL_SALT_BYTES);
    fixed_setup_entry(&founding);
    CHECK_EQ(sl_setup_entry_write(&founding, &b, NULL), SL_OK);
    sl_setup_production_id(sl_buf_view(&b), production);
    dump("founding", view_of(b.at + SL_SALT_BYTES, b.len - SL_SALT_BYTES));
    say_hex("production", view_of(production, sizeof production));
    b.len = 0;
    fixed_public(FIXED_SESSION, opened.resumed_session);
    opened.resumed_packs = 9;
    CHECK_EQ(sl_session_start_body_write(&opened, &b, NULL), SL_OK);
    dump("opened", sl_buf_view(&b));
    b.len = 0;
    CHECK_EQ(sl_session_end_body_write(&closed, &b, NULL), SL_OK);
    dump("closed", sl_buf_view(&b));
    b.len = 0;
    fixed_public(FIXED_AUTHOR, author.key);
    CHECK_EQ(sl_author_body_write(&author, &b, NULL), SL_OK);
    dump("author", sl_buf_view(&b));
    page_holds_it("production-entries");
}

static void example__founding_with_a_quorum(void)
{
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(65536);
    static struct sl_setup_entry founding;
    size_t common;

    begin();
    fixed_setup_entry(&founding);
    CHECK_EQ(sl_setup_entry_write(&founding, &b, NULL), SL_OK);
    common = b.len;
    b.len = 0;
    fixed_quorum(&founding);
    CHECK_EQ(sl_setup_entry_write(&founding, &b, NULL), SL_OK);
    dump("behind the lockers", view_of(b.at + common, b.len - common));
    page_holds_it("production-entries");
}

/* One deed of each kind, as control_body_samples.h makes it. */
static void example__deeds(void)
{
    begin();
    for (size_t i = 0; i < BODY_KINDS; i++) {
        SL_AUTO_CLEAR(buf) b = sl_buf_upto(65536);
        CHECK_EQ(body_write(i, &b), SL_OK);
        if (i == BODY_ANSWER) {
            dump("answer, 560 bytes, begins", view_of(b.at, 64));
            say("... and so on to its end\n");
        } else {
            dump(body_names[i], sl_buf_view(&b));
        }
    }
    page_holds_it("access-entries");
}

static void example__checkpoint(void)
{
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(4096);
    struct sl_writer p = sl_writer_to(&b, NULL);
    struct sl_checkpoint back;
    uint8_t hash[SL_SHA256_BYTES];

    begin();
    sl_sha256_of(view_text("the list"), hash);
    sl_writer_magic(&p, "SLCHECK\n");
    sl_writer_u32(&p, 0);
    sl_writer_u64(&p, 100);
    sl_writer_u64(&p, 12345);
    sl_writer_bytes(&p, hash, sizeof hash);
    sl_writer_u64(&p, 20);
    sl_writer_u64(&p, 1);
    CHECK_EQ(sl_writer_finish(&p), SL_OK);
    CHECK_EQ(sl_checkpoint_read(sl_buf_view(&b), &back, NULL), SL_OK);
    CHECK(back.entries == 100 && back.bytes == 12345 && back.first_pack == 20);
    dump("checkpoint", sl_buf_view(&b));
    page_holds_it("production-entries");
}

static void example__verdict(void)
{
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(4096);
    struct sl_verdict_body v = {
        .flags = SL_VERDICT_ALL, .parts = 2, .packs = 7, .need = 2, .verified = 5
    };
    struct sl_verdict_body back;

    begin();
    memset(v.roll.bytes, 0x30, sizeof v.roll.bytes);
    sl_sha256_of(view_text("the last part"), v.last_part);
    CHECK_EQ(sl_verdict_body_write(&v, &b, NULL), SL_OK);
    CHECK_EQ(sl_verdict_body_read(sl_buf_view(&b), &back, NULL), SL_OK);
    dump("verdict", sl_buf_view(&b));
    page_holds_it("production-entries");
}

static void example__qualification(void)
{
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(4096);
    const struct sl_qualification q = { .flags = SL_QUALIFIED_CARD | SL_QUALIFIED_DELETED,
                                        .declared_separate = 5 };

    begin();
    CHECK_EQ(sl_qualification_write(&q, &b, NULL), SL_OK);
    dump("qualification", sl_buf_view(&b));
    page_holds_it("production-entries");
}

static void example__age(void)
{
    const struct sl_age_recipient to = fixed_recipient(FIXED_LOCKER);
    SL_AUTO_CLEAR(buf) sealed = sl_buf_upto(4096);
    SL_AUTO_CLEAR(buf) locked = sl_buf_upto(4096);

    begin();
    CHECK_EQ(sl_age_encrypt(&to, 1, view_text("hello\n"), &sealed, NULL), SL_OK);
    dump("to the recipient", sl_buf_view(&sealed));
    CHECK_EQ(sl_age_encrypt_with_passphrase(view_text("green apples"), 10, view_text("hello\n"),
                                            &locked, NULL),
             SL_OK);
    dump("under the passphrase", sl_buf_view(&locked));
    page_holds_it("age");
}

/* FORMAT-5: the stream of the examples begins as the page says. */
static void example__stream(void)
{
    uint8_t bytes[40];

    begin();
    sl_random_bytes(bytes, sizeof bytes);
    say_hex("stream", view_of(bytes, 32));
    say_hex("", view_of(bytes + 32, 8));
    page_holds_it("README");
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(example__stream),
        CASE(example__names),
        CASE(example__entry),
        CASE(example__session),
        CASE(example__slip),
        CASE(example__pack),
        CASE(example__bodies),
        CASE(example__checkpoint),
        CASE(example__verdict),
        CASE(example__qualification),
        CASE(example__part_and_manifest),
        CASE(example__long_part),
        CASE(example__part_without_packs),
        CASE(example__mark_of_a_long_roll),
        CASE(example__founding_with_a_quorum),
        CASE(example__deeds),
        CASE(example__age),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
