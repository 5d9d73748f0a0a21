/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Clips in a report: a copy loses their pictures and nothing else, in whichever pieces it comes;
 * what a clip says of itself is text.
 */
#include "base/os.h"
#include "crypto/secret.h"
#include "fixture.h"

#define PICTURE "<img src=\"data:image/jpeg;base64,"

static const struct sl_report_clip CLIP = { .path = S("<img src=x>\n<im/<i.mov"),
                                            .status = "picture",
                                            .duration_ms = 3723450,
                                            .timecode = "01:00:00;02",
                                            .codec = "=1+1;=2,<img>",
                                            .width = 4096,
                                            .height = 2160 };

/* Three clips, so that pictures lie within the head that a copy holds back, and behind it. */
static void write_all(bool pictures, struct scene_text texts[SL_REPORT_FORMATS])
{
    static const uint8_t jpeg[9001] = { 0xff, 0xd8 };
    const struct sl_report_item item = { .path = CLIP.path, .hashes = scene_sums, .clip = &CLIP };
    struct sl_report_sink sinks[SL_REPORT_FORMATS];
    SL_AUTO_FREE(report) *r = NULL;

    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++) {
        texts[k] = (struct scene_text){ sl_buf_upto(TEXT_MAX), sl_buf_upto(TEXT_MAX), 0, 0 };
        sinks[k] = (struct sl_report_sink){ &texts[k], scene_put };
    }
    CHECK_EQ(sl_report_new(&scene_facts, sinks, &r, NULL), SL_OK);
    for (unsigned i = 0; i < 3; i++)
        CHECK_EQ(sl_report_add_clip_to_html(
                     r, &CLIP, (struct sl_view){ jpeg, pictures ? sizeof jpeg : 0 }, NULL),
                 SL_OK);
    CHECK_EQ(sl_report_add_item(r, &item, NULL), SL_OK);
    CHECK_EQ(sl_report_end(r, NULL), SL_OK);
}

static void clear_all(struct scene_text texts[SL_REPORT_FORMATS])
{
    for (unsigned k = 0; k < SL_REPORT_FORMATS; k++)
        scene_text_clear(&texts[k]);
}

static sl_rc take(void *who, enum sl_report_format, struct sl_view text, struct sl_err *err)
{
    return sl_buf_put(who, text, err);
}

static sl_rc taken(void *, enum sl_report_format, struct sl_err *)
{
    return SL_OK;
}

static struct sl_buf copy_of(struct sl_view page, size_t piece, bool pictures)
{
    struct sl_buf out = sl_buf_upto(TEXT_MAX);
    const struct sl_verdict verdict = scene_verdict(true);
    const struct sl_report_verdict said = { .verdict = &verdict, .roll = "A001" };
    const struct sl_report_receiver to = { &out, take, taken, pictures };
    struct sl_report_copy c = sl_report_copy_init(SL_REPORT_HTML, &said, &to);

    for (size_t at = 0; at < page.len; at += piece) {
        const struct sl_view some = { page.at + at, page.len - at < piece ? page.len - at : piece };
        CHECK_EQ(sl_report_copy_put_with_verdict(&c, some, NULL), SL_OK);
    }
    CHECK_EQ(sl_report_copy_end(&c, NULL), SL_OK);
    sl_report_copy_clear(&c);
    return out;
}

static uint8_t *find(const struct sl_buf *in, const char *what)
{
    return memmem(in->at, in->len, what, strlen(what));
}

static void copy__loses_its_pictures_and_nothing_else(void)
{
    static const size_t pieces[] = { 1, 2, 3, 4, 5, 7, 4096, 1u << 20 };
    struct scene_text texts[SL_REPORT_FORMATS];
    unsigned count = 0;

    write_all(true, texts);
    const struct sl_view page = sl_buf_view(&texts[SL_REPORT_HTML].text);
    SL_AUTO_CLEAR(buf) want = copy_of(page, 1000, true);
    for (uint8_t *at = find(&want, PICTURE); at != NULL; at = find(&want, PICTURE), count++) {
        const uint8_t *end = want.at + want.len;
        const uint8_t *behind = (const uint8_t *)memchr(at, '>', (size_t)(end - at)) + 1;
        memmove(at, behind, (size_t)(end - behind));
        want.len -= (size_t)(behind - at);
    }
    CHECK_EQ(count, 3);
    for (size_t i = 0; i < sizeof pieces / sizeof *pieces; i++) {
        SL_AUTO_CLEAR(buf) have = copy_of(page, pieces[i], false);
        CHECK(have.len == want.len && memcmp(have.at, want.at, want.len) == 0);
    }
    clear_all(texts);
}

static void clip__is_text_in_every_kind(void)
{
    struct scene_text texts[SL_REPORT_FORMATS];

    write_all(false, texts);
    const struct sl_buf *page = &texts[SL_REPORT_HTML].text;
    CHECK(find(page, "<img") == NULL && find(page, "=1+1;=2,&lt;img&gt;") != NULL);
    CHECK(find(page, "1:02:03.45") != NULL && find(page, "4096 \xc3\x97 2160") != NULL);
    CHECK(find(&texts[SL_REPORT_CSV].text, ",3723450,\"01:00:00;02\",\"\",4096,2160,picture\r\n") !=
          NULL);
    CHECK(find(&texts[SL_REPORT_JSON].text,
               "\"duration_ms\":3723450,\"timecode\":\"01:00:00;02\"") != NULL);
    clear_all(texts);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(copy__loses_its_pictures_and_nothing_else),
        CASE(clip__is_text_in_every_kind),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
