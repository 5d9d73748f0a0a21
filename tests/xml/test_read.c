/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * XML from strangers: what is told of a document that is right, and that each damaged, hostile or
 * oversized one costs neither files, network, stack, memory nor time.
 */
#include "base/own.h"
#include "check.h"
#include "xml/xml.h"

struct heard {
    char text[512];
    size_t calls, fail_at; /* fail at this call, 0: never */
};

static sl_rc hear(void *who, const char *space, const char *name, unsigned depth,
                  struct sl_view text, struct sl_err *err)
{
    struct heard *h = who;
    size_t len = strlen(h->text);

    if (++h->calls == h->fail_at)
        return sl_fail(err, SL_E_CANCELLED, "enough");
    if (text.at == NULL)
        (void)snprintf(h->text + len, sizeof h->text - len, "(%u %s|%s", depth, space, name);
    else
        (void)snprintf(h->text + len, sizeof h->text - len, " '%.*s')", (int)text.len, text.at);
    return SL_OK;
}

static struct sl_view view(const char *s)
{
    return (struct sl_view){ (const uint8_t *)s, strlen(s) };
}

static struct sl_err last_error; /* of read_rc() */

static sl_rc read_rc(struct sl_view in)
{
    struct heard h = { 0 };
    struct sl_err err = { 0 };
    sl_rc rc = sl_xml_parse_small_document(in, hear, &h, &err);

    CHECK(rc == SL_OK || (err.rc == rc && err.text[0] != '\0'));
    last_error = err;
    return rc;
}

static void xml__tells_each_element_with_its_own_text(void)
{
    static const struct {
        const char *in, *told;
    } table[] = {
        { "<a/>", "(1 |a '')" },
        { "<a> x y\n</a>\n", "(1 |a 'x y')" },
        { "<a>x<b>y</b>z</a>", "(1 |a(2 |b 'y') 'xz')" },
        { "<q:a xmlns:q='DAV:'><q:b/></q:a>", "(1 DAV:|a(2 DAV:|b '') '')" },
        { "<a xmlns='u'><b xmlns=''>1</b></a>", "(1 u|a(2 |b '1') '')" },
        { "<a>&lt;&amp;&quot;&#x41;&#xe9;</a>", "(1 |a '<&\"A\xc3\xa9')" },
        { "<a><![CDATA[<b>]]></a>", "(1 |a '<b>')" },
        { "<?xml version='1.0' encoding='utf-8'?><!-- c --><a b='c'>1<!-- d -->2</a>",
          "(1 |a '12')" },
        { "\xef\xbb\xbf<a>1</a>", "(1 |a '1')" },
    };

    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        struct heard h = { 0 };
        struct sl_err err = { 0 };
        CHECK_EQ(sl_xml_parse_small_document(view(table[i].in), hear, &h, &err), SL_OK);
        if (strcmp(h.text, table[i].told) != 0)
            printf("# %s tells %s, not %s; %s\n", table[i].in, h.text, table[i].told, err.text);
        CHECK(strcmp(h.text, table[i].told) == 0);
    }
}

static void xml__refuses_each_damage(void)
{
    static const struct {
        const char *why, *in;
    } damage[] = {
        { "nothing", "" },
        { "blank", " \n" },
        { "no XML", "hello" },
        { "JSON", "{\"a\":1}" },
        { "HTML of a portal", "<html><body><br>Sign in<p></body></html>" },
        { "cut in a tag", "<a><b" },
        { "cut in a text", "<a><b>x" },
        { "cut before the last end", "<a><b>x</b>" },
        { "ends crossed", "<a><b></a></b>" },
        { "two roots", "<a/><b/>" },
        { "rubbish behind", "<a/>x" },
        { "rubbish before", "x<a/>" },
        { "an attribute twice", "<a b='1' b='2'/>" },
        { "a prefix of nobody", "<q:a/>" },
        { "an attribute's prefix of nobody", "<a q:b='1'/>" },
        { "an entity of nobody", "<a>&b;</a>" },
        { "no UTF-8", "<a>\xff</a>" },
        { "latin 1", "<?xml version='1.0' encoding='iso-8859-1'?><a>\xe9</a>" },
        { "a control character", "<a>\x01</a>" },
        { "a control character by number", "<a>&#1;</a>" },
        { "a document type", "<!DOCTYPE a><a/>" },
        { "an entity of its own", "<!DOCTYPE a [<!ENTITY b 'c'>]><a>&b;</a>" },
        { "a file", "<!DOCTYPE a [<!ENTITY b SYSTEM 'file:///etc/passwd'>]><a>&b;</a>" },
        { "a far DTD", "<!DOCTYPE a SYSTEM 'http://127.0.0.1:9/a.dtd'><a/>" },
        { "laughs", "<!DOCTYPE a [<!ENTITY b 'ha'><!ENTITY c '&b;&b;'>]><a>&c;</a>" },
    };

    for (size_t i = 0; i < sizeof damage / sizeof *damage; i++) {
        sl_rc rc = read_rc(view(damage[i].in));
        if (rc != SL_E_BROKEN)
            printf("# %s gives %d\n", damage[i].why, (int)rc);
        CHECK_EQ(rc, SL_E_BROKEN);
    }
    CHECK_EQ(read_rc((struct sl_view){ (const uint8_t *)"\xff\xfe<\0a\0/\0>\0", 10 }), SL_E_BROKEN);
    CHECK_EQ(read_rc((struct sl_view){ (const uint8_t *)"<a>\0</a>", 8 }), SL_E_BROKEN);
}

/* `before`, `count` times `again`, `after`. */
static sl_rc read_many(const char *before, const char *again, size_t count, const char *after)
{
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(SL_XML_BYTES_MAX + 64);
    struct sl_err err = { 0 };

    CHECK_EQ(sl_buf_put(&b, view(before), &err), SL_OK);
    for (size_t i = 0; i < count; i++)
        CHECK_EQ(sl_buf_put(&b, view(again), &err), SL_OK);
    CHECK_EQ(sl_buf_put(&b, view(after), &err), SL_OK);
    return read_rc(sl_buf_view(&b));
}

static sl_rc read_deep(unsigned depth)
{
    char in[SL_XML_DEPTH_MAX * 16];
    size_t len = 0;

    for (unsigned i = 0; i < depth; i++)
        len += (size_t)snprintf(in + len, sizeof in - len, "<a>");
    for (unsigned i = 0; i < depth; i++)
        len += (size_t)snprintf(in + len, sizeof in - len, "</a>");
    return read_rc(view(in));
}

static void xml__holds_each_limit_at_its_edge(void)
{
    CHECK_EQ(read_deep(SL_XML_DEPTH_MAX), SL_OK);
    CHECK_EQ(read_deep(SL_XML_DEPTH_MAX + 1), SL_E_BROKEN);
    CHECK_EQ(read_many("<a>", "x", SL_XML_TEXT_MAX, "</a>"), SL_OK);
    CHECK_EQ(read_many("<a>", "x", SL_XML_TEXT_MAX + 1, "</a>"), SL_E_BROKEN);
    CHECK_EQ(read_many("<a>", "=", SL_XML_TEXT_MAX, "</a>"), SL_OK);
    CHECK_EQ(read_many("<a>", "x<b/>", SL_XML_TEXT_MAX + 1, "</a>"), SL_E_BROKEN);
    CHECK_EQ(read_many("<a>", " ", SL_XML_BYTES_MAX - 7 - SL_XML_TEXT_MAX * 2, "</a>"),
             SL_E_BROKEN);
    CHECK_EQ(read_many("<a>", "<b/>", SL_XML_BYTES_MAX / 4 - 2, "</a> "), SL_OK);
    CHECK_EQ(read_many("<a>", "<b/>", SL_XML_BYTES_MAX / 4 - 2, "</a>  "), SL_E_BROKEN);
}

/* Names a000000=''... all different, so that nothing but a limit ends it early. */
static sl_rc read_attributes(unsigned count, const char *prefix)
{
    SL_AUTO_CLEAR(buf) b = sl_buf_upto(SL_XML_BYTES_MAX + 64);
    struct sl_err err = { 0 };
    char one[48];

    CHECK_EQ(sl_buf_put(&b, view("<a"), &err), SL_OK);
    for (unsigned i = 0; i < count; i++) {
        (void)snprintf(one, sizeof one, " %sa%07u='u'", prefix, i);
        CHECK_EQ(sl_buf_put(&b, view(one), &err), SL_OK);
    }
    CHECK_EQ(sl_buf_put(&b, view("/>"), &err), SL_OK);
    return read_rc(sl_buf_view(&b));
}

/* libxml2 compares every attribute with every other, which would take hours. */
static bool is_refused_before_parsing(unsigned count, const char *prefix)
{
    return read_attributes(count, prefix) == SL_E_BROKEN &&
           strstr(last_error.text, "has a tag that is too long") != NULL;
}

static void xml__costs_bounded_time_whatever_stands_in_a_tag(void)
{
    CHECK_EQ(read_attributes(SL_XML_ATTRIBUTES_MAX, ""), SL_OK);
    CHECK_EQ(read_attributes(SL_XML_ATTRIBUTES_MAX + 1, ""), SL_E_BROKEN);
    CHECK_EQ(read_attributes(SL_XML_NAMESPACES_MAX, "xmlns:"), SL_OK);
    CHECK_EQ(read_attributes(SL_XML_NAMESPACES_MAX + 1, "xmlns:"), SL_E_BROKEN);
    CHECK(is_refused_before_parsing(SL_XML_TEXT_MAX, ""));
    CHECK(is_refused_before_parsing(SL_XML_TEXT_MAX, "xmlns:"));
    CHECK(is_refused_before_parsing(1000000, ""));
    CHECK(is_refused_before_parsing(700000, "xmlns:"));
    CHECK_EQ(read_many("<a>", "<b xmlns:c='d'/>", 100000, "</a>"), SL_OK);
    CHECK_EQ(read_many("<a>", "<b/>", 3000000, "</a>"), SL_OK);
}

static void xml__ends_with_the_failure_of_who_is_told(void)
{
    for (size_t at = 1; at <= 4; at++) {
        struct heard h = { .fail_at = at };
        struct sl_err err = { 0 };
        CHECK_EQ(sl_xml_parse_small_document(view("<a>1<b>2</b></a>"), hear, &h, &err),
                 SL_E_CANCELLED);
        CHECK(strcmp(err.text, "enough") == 0);
        CHECK_EQ(h.calls, at);
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(xml__tells_each_element_with_its_own_text),
        CASE(xml__refuses_each_damage),
        CASE(xml__holds_each_limit_at_its_edge),
        CASE(xml__costs_bounded_time_whatever_stands_in_a_tag),
        CASE(xml__ends_with_the_failure_of_who_is_told),
    };
    return check_run(cases, sizeof cases / sizeof *cases);
}
