/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The media of a sample cut in each format, however it was saved, and the refusal of bad files. The
 * samples are also the fuzz corpus.
 */
#include <iconv.h>
#include <stdlib.h>

#include "base/own.h"
#include "check.h"
#include "cut/cut.h"

#define TEXT_BYTES 8192

static const struct {
    const char *format, *result;
} SAMPLES[] = {
    { "edl", "V||A001C003;V|été.mov|;VD:/cut/C0001.MP4|C0001|A002;V|C0002|B001;V||Day 2 cam C;"
             "A||ZOOM0001;S/cut/a map.png||;V||A003_LONG_NAME;edl" },
    { "fcp7", "VC:/a b/C0001.MP4|été|A001;VC0002.MP4|C0002.MP4|;V/C0003.MP4||;A|Room|;fcp7" },
    { "fcpxml", "V/Q&A.mov|été|;A/boom.mxf||;V|C0009|;V./C 1.MP4||A001;fcpxml" },
    { "otio", "VC:/cut/خ.mov|été|;V/a b.mov||;V/sky/s.[0001-0100].png||;A|NaN|S001;otio" },
    { "mlt",
      "V/cut/été.mov||;VD:/C0002.MP4||;V/C0003.MP4||;V/cut/s%04d.png||;A/cut/song.flac||;mlt" },
};
#define SAMPLE_COUNT (sizeof SAMPLES / sizeof *SAMPLES)

static sl_rc describe(void *who, const struct sl_cut_media *m, struct sl_err *err)
{
    char *text = who;
    size_t len = strlen(text);

    (void)err;
    (void)snprintf(text + len, TEXT_BYTES - len, "%c%s|%s|%s;", "VAS"[m->kind], m -> path,
                   m -> name, m -> reel);
    return SL_OK;
}

/* `want` is the media, followed by the format, "scan" or a reason code. */
static bool bytes_give(const void *file, size_t len, const char *want)
{
    SL_AUTO_CLEAR(xml_parser) xml = { 0 };
    char have[TEXT_BYTES] = "";
    struct sl_err err = { 0 };
    const char *format = NULL;

    if (sl_cut_list_media(&xml, (struct sl_view){ file, len }, "cut", describe, have, &format,
                          &err) != SL_OK)
        format = err.kind;
    (void)snprintf(have + strlen(have), sizeof have - strlen(have), "%s",
                   format != NULL ? format : "scan");
    if (strcmp(have, want) != 0)
        printf("# %zu bytes give %s\n", len, have);
    return strcmp(have, want) == 0;
}
#define GIVES(literal, want) CHECK(bytes_give(literal, sizeof(literal) - 1, want))

static size_t load(size_t sample, char text[TEXT_BYTES])
{
    (void)snprintf(text, TEXT_BYTES, "%s/tests/cut/corpus_%s/cut", getenv("SL_SOURCE"),
                   SAMPLES[sample].format);
    FILE *file = fopen(text, "rb");
    if (file == NULL)
        abort();
    size_t len = fread(text, 1, TEXT_BYTES, file);
    (void)fclose(file);
    return len;
}

static void cut__is_utf8_unless_it_names_its_encoding(void)
{
    static const char *const ENCODINGS[] = { "UTF-8", "UTF-16" };
    char text[TEXT_BYTES], saved[TEXT_BYTES];

    for (size_t i = 0; i < SAMPLE_COUNT; i++) {
        for (size_t k = 0; k < sizeof ENCODINGS / sizeof *ENCODINGS; k++) {
            size_t len = load(i, text), left = sizeof saved;
            char *in = text, *out = saved;
            iconv_t converter = iconv_open(ENCODINGS[k], "UTF-8");
            CHECK_EQ(iconv(converter, &in, &len, &out, &left), 0);
            (void)iconv_close(converter);
            CHECK(bytes_give(saved, sizeof saved - left, SAMPLES[i].result));
        }
    }
    GIVES("<?xml version='1.0' encoding='windows-1251'?><mlt><chain resource='\xff.mov'/></mlt>",
          "Vя.mov||;mlt");
    GIVES("1 AX V C 0 1 0 1\n*FROM CLIP NAME: \xe3.mov\n2 AX V C 0 1 0 1\n*FROM CLIP NAME: b.mov",
          "V|\uf7e3.mov|;V|b.mov|;edl");
}

static void cut__may_have_a_byte_order_mark_and_carriage_returns(void)
{
    char text[TEXT_BYTES + 4] = "\xef\xbb\xbf\n";

    for (size_t i = 0; i < SAMPLE_COUNT; i++) {
        size_t len = 4 + load(i, text + 4);
        for (char *at = text; (at = strchr(at, '\n')) != NULL;)
            *at = '\r';
        CHECK(bytes_give(text, len, SAMPLES[i].result));
    }
}

static void edl__pairs_each_reel_with_its_clip(void)
{
    GIVES("1 A001 V C 0 1 0 1\n*FROM CLIP NAME: a\n*TO CLIP NAME: b", "V|a|A001;edl");
    GIVES("1 AX V C 0 1 0 1\n*TO CLIP NAME: b", "V|b|;edl");
    GIVES("1 B001 V D 9 0 1 0 1\n*FROM CLIP NAME: a\n*TO CLIP NAME: b", "V|a|;V|b|B001;edl");
    GIVES("1 A001 V C 0 1 0 1\n*FROM CLIP NAME: a\n"
          "2 A001 V C 1 1 1 1\n2 B001 V D 9 0 9 1 10\n*TO CLIP NAME: b",
          "V|a|A001;V|b|B001;edl");
}

static void kdenlive__finds_the_original_of_a_slowed_proxy_clip(void)
{
    GIVES("<mlt><producer id='slow' resource='0.5:1f.mkv' mlt_service='timewarp'>"
          "<property name='kdenlive:id'>4</property></producer><entry producer='slow'/>"
          "<chain id='bin'><property name='kdenlive:id'>4</property>"
          "<property name='kdenlive:originalurl'>a.mov</property></chain></mlt>",
          "Va.mov||;mlt");
}

static void cut__is_refused_if_truncated(void)
{
    char text[TEXT_BYTES];

    for (size_t i = 1; i < SAMPLE_COUNT; i++) {
        for (size_t len = load(i, text) - 2; len > 4; len--)
            CHECK(bytes_give(text, len, "cut-truncated"));
    }
    /* An EDL has no end mark, so only a partial event shows the damage. */
    GIVES("TITLE: a\n001 A V C 01:00:00:00 01:00:04:00 00:00:00:00 00:00:04:0", "cut-truncated");
    GIVES("001 A V C 0 1 0 1\n002 B", "cut-truncated");
}

static void cut__is_refused_if_empty_or_binary(void)
{
    CHECK(bytes_give(NULL, 0, "cut-empty"));
    GIVES("\xef\xbb\xbf \r\n", "cut-empty");
    GIVES("\xff\xfe", "cut-empty");
    GIVES("\x1f\x8b\x08 C0001.MP4", "cut-binary");
    GIVES("PK\3\4content.otio", "cut-binary");
    GIVES("\6\0DomainDJBO\7\0AObjDoc\4", "cut-binary");
}

static void other_text__is_left_to_the_scan(void)
{
    GIVES("C0001.MP4\n2 more\n0003", "scan");
    GIVES("C0001.MP4\0C0002.MP4\0", "scan");
    GIVES("[day 1 C0001.MP4", "scan");
    GIVES("<n>C0001.MP4", "scan");
    GIVES("{\"path\": \"C0001.MP4\"}", "scan");
    GIVES("<mlt><chain resource='a.mov'/><chain resource='Q&A.mov'/></mlt>", "scan");
}

static void entities__are_never_expanded(void)
{
    GIVES("<!DOCTYPE mlt [<!ENTITY a 'a.mov'>]><mlt><chain resource='&a;'/></mlt>", "scan");
}

static bool repeated_gives(const char *start, const char *open, const char *close, size_t count,
                           const char *end, const char *want)
{
    SL_AUTO_CLEAR(buf) file = sl_buf_upto(1u << 24);

    CHECK_EQ(sl_buf_put(&file, sl_view_of(start), NULL), SL_OK);
    for (size_t i = 0; i < 2 * count; i++)
        CHECK_EQ(sl_buf_put(&file, sl_view_of(i < count ? open : close), NULL), SL_OK);
    CHECK_EQ(sl_buf_put(&file, sl_view_of(end), NULL), SL_OK);
    return bytes_give(file.at, file.len, want);
}

static void cut__may_be_deep_up_to_the_limit_and_have_long_values(void)
{
    CHECK(repeated_gives("<xmeml>", "<a>", "</a>", 255, "</xmeml>", "fcp7"));
    CHECK(repeated_gives("<xmeml>", "<a>", "</a>", 256, "</xmeml>", "cut-too-deep"));
    CHECK(repeated_gives("{\"OTIO_SCHEMA\":", "[", "]", 255, "}", "otio"));
    CHECK(repeated_gives("{\"OTIO_SCHEMA\":", "[", "]", 256, "}", "cut-too-deep"));
    CHECK(repeated_gives("<mlt><chain resource='a.mov'>", "10=1;", "", 50000, "</chain></mlt>",
                         "Va.mov||;mlt"));
    CHECK(repeated_gives("<fcpxml><asset x='", "Ym9v=", "", 50000, "' src='a.mov'/></fcpxml>",
                         "Va.mov||;fcpxml"));
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(cut__is_utf8_unless_it_names_its_encoding),
        CASE(cut__may_have_a_byte_order_mark_and_carriage_returns),
        CASE(edl__pairs_each_reel_with_its_clip),
        CASE(kdenlive__finds_the_original_of_a_slowed_proxy_clip),
        CASE(cut__is_refused_if_truncated),
        CASE(cut__is_refused_if_empty_or_binary),
        CASE(other_text__is_left_to_the_scan),
        CASE(entities__are_never_expanded),
        CASE(cut__may_be_deep_up_to_the_limit_and_have_long_values),
    };
    return check_run(cases, sizeof cases / sizeof *cases);
}
