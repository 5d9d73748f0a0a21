/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads an XML cut into a tree, and passes the tree to the format that its root element names.
 */
#include "cut/xml_tree.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "xml/xml.h"

struct cut_id {
    const char *name, *id;
    uint32_t element, size;
};

struct builder {
    struct cut_tree tree;
    const struct cut_xml_format *format;
    char end_tag[64]; /* of the root */
    uint32_t open;
    unsigned ignored_depth;
    bool too_deep, closed;
};

static const char *name_of(const struct cut_tree *t, uint32_t e)
{
    return (const char *)t->strings.at + t->elements[e].name;
}

bool cut_element_is(const struct cut_tree *t, uint32_t e, const char *names)
{
    return cut_is_one_of(sl_view_of(name_of(t, e)), names);
}

uint32_t cut_child(const struct cut_tree *t, uint32_t e, const char *names)
{
    for (uint32_t child = e + 1; child < t->elements[e].end; child = t->elements[child].end) {
        if (cut_element_is(t, child, names))
            return child;
    }
    return 0;
}

uint32_t cut_child_with(const struct cut_tree *t, uint32_t e, const char *attribute,
                        const char *value)
{
    for (uint32_t child = e + 1; child < t->elements[e].end; child = t->elements[child].end) {
        if (sl_view_is(cut_attribute(t, child, attribute), value))
            return child;
    }
    return 0;
}

struct sl_view cut_text(const struct cut_tree *t, uint32_t e)
{
    return sl_view_of((const char *)t->strings.at + t->elements[e].text);
}

static const char *next_string(const char *string)
{
    return string + strlen(string) + 1;
}

struct sl_view cut_attribute(const struct cut_tree *t, uint32_t e, const char *name)
{
    for (const char *at = next_string(name_of(t, e)); *at != '\0';
         at = next_string(next_string(at))) {
        if (strcmp(at, name) == 0)
            return sl_view_of(next_string(at));
    }
    return sl_view_of("");
}

bool cut_visit(struct cut_tree *t, uint32_t e)
{
    const bool first = e != 0 && !t->elements[e].visited;

    t->elements[e].visited = true;
    return first;
}

/* ---- ids ---- */

static int compare_ids(const void *left, const void *right)
{
    const struct cut_id *a = left, *b = right;
    const int order = strcmp(a->id, b->id);

    return order != 0 ? order : strcmp(a->name, b->name);
}

uint32_t cut_find_id(const struct cut_tree *t, const char *name, struct sl_view id)
{
    const struct cut_id key = { .name = name, .id = (const char *)id.at };
    const struct cut_id *found =
        t->id_count > 0 ? bsearch(&key, t->ids, t->id_count, sizeof key, compare_ids) : NULL;

    return found != NULL ? found->element : 0;
}

static sl_rc index_ids(struct cut_tree *t, struct sl_err *err)
{
    size_t count = 0;

    for (uint32_t e = CUT_ROOT; e < t->count; e++) {
        const struct sl_view id = cut_attribute(t, e, "id");
        if (id.len == 0)
            continue;
        SL_TRY(sl_grow((void **)&t->ids, count, &t->id_capacity, sizeof *t->ids, err));
        t->ids[count++] =
            (struct cut_id){ name_of(t, e), (const char *)id.at, e, t->elements[e].end - e };
    }
    if (count > 0)
        qsort(t->ids, count, sizeof *t->ids, compare_ids);
    for (size_t i = 0; i < count; i++) {
        if (t->id_count == 0 || compare_ids(&t->ids[t->id_count - 1], &t->ids[i]) != 0)
            t->ids[t->id_count++] = t->ids[i];
        else if (t->ids[i].size > t->ids[t->id_count - 1].size)
            t->ids[t->id_count - 1] = t->ids[i];
    }
    return SL_OK;
}

/* ---- building ---- */

/* libxml2 leaves "&#38;" for each '&' in an attribute, because it does not expand entities. */
static sl_rc put_string(struct cut_tree *t, struct sl_view text, struct sl_err *err)
{
    text.len = text.len < CUT_VALUE_MAX ? text.len : CUT_VALUE_MAX;
    while (text.len > 0) {
        const uint8_t *ampersand = memchr(text.at, '&', text.len);
        const size_t len = ampersand != NULL ? (size_t)(ampersand - text.at) + 1 : text.len;
        SL_TRY(sl_buf_put(&t->strings, (struct sl_view){ text.at, len }, err));
        text = cut_after(text, len);
        if (cut_starts_with(text, "#38;"))
            text = cut_after(text, strlen("#38;"));
    }
    return sl_buf_put(&t->strings, (struct sl_view){ (const uint8_t *)"", 1 }, err);
}

static sl_rc add_element(struct builder *b, const char *name, const struct sl_xml_attributes *a,
                         struct sl_err *err)
{
    struct cut_tree *t = &b->tree;

    SL_TRY(sl_grow((void **)&t->elements, t->count, &t->capacity, sizeof *t->elements, err));
    t->elements[t->count] =
        (struct cut_element){ .parent = b->open, .name = (uint32_t)t->strings.len };
    b->open = (uint32_t)t->count++;
    SL_TRY(put_string(t, sl_view_of(name), err));
    for (size_t i = 0; a != NULL && b->format->attributes[i] != NULL; i++) {
        struct sl_view value;
        if (!sl_xml_attribute(a, b->format->attributes[i], &value))
            continue;
        SL_TRY(put_string(t, sl_view_of(b->format->attributes[i]), err));
        SL_TRY(put_string(t, value, err));
    }
    return put_string(t, sl_view_of(""), err);
}

static sl_rc start_element(void *who, const char *space, const char *name, unsigned depth,
                           const struct sl_xml_attributes *a, struct sl_err *err)
{
    static const struct cut_xml_format *const FORMATS[] = { &cut_fcp7, &cut_fcpxml, &cut_mlt,
                                                            NULL };
    struct builder *b = who;

    (void)space;
    if (depth == 1) {
        (void)snprintf(b->end_tag, sizeof b->end_tag, "</%s", name);
        for (size_t i = 0; FORMATS[i] != NULL; i++) {
            if (strcmp(name, FORMATS[i]->root) == 0)
                b->format = FORMATS[i];
        }
    }
    b->too_deep = depth == SL_XML_PROJECT_DEPTH_MAX;
    if (b->format == NULL || b->ignored_depth != 0)
        return SL_OK;
    if (!cut_is_one_of(sl_view_of(name), b->format->ignored))
        return add_element(b, name, a, err);
    b->ignored_depth = depth;
    return SL_OK;
}

static sl_rc end_element(void *who, const char *space, const char *name, unsigned depth,
                         struct sl_view text, struct sl_err *err)
{
    struct builder *b = who;
    struct cut_element *e = &b->tree.elements[b->open];

    (void)space, (void)name;
    b->too_deep = false;
    b->closed = depth == 1;
    if (b->format == NULL || b->ignored_depth != 0) {
        if (depth == b->ignored_depth)
            b->ignored_depth = 0;
        return SL_OK;
    }
    e->end = (uint32_t)b->tree.count;
    e->text = (uint32_t)b->tree.strings.len;
    b->open = e->parent;
    return put_string(&b->tree, sl_xml_trimmed(text), err);
}

static sl_rc build(struct builder *b, struct sl_xml_parser *parser, struct sl_view text,
                   bool encoded, struct sl_err *err)
{
    SL_AUTO_CLEAR(xml_document) xml = { .parser = parser, .bytes_max = INT32_MAX, .project = true };

    xml.callbacks = (struct sl_xml_ears){ b, start_element, end_element };
    xml.encoded = encoded;
    SL_TRY(add_element(b, "", NULL, err));
    SL_TRY(sl_xml_document_put(&xml, text, err));
    SL_TRY(sl_xml_document_end(&xml, err));
    return index_ids(&b->tree, err);
}

/* Distinguishes a document that lost its end from a fragment, or one with a syntax error. */
static bool is_truncated(const struct builder *b, struct sl_view text)
{
    const bool document =
        b->format != NULL || cut_starts_with(text, "<?xml") || cut_starts_with(text, "<!DOCTYPE");

    return document && !b->closed &&
           (!cut_contains(text, b->end_tag) || text.at[text.len - 1] != '>');
}

sl_rc cut_parse_xml(struct cut_parser *p, struct sl_view text, bool encoded, struct sl_err *err)
{
    struct builder b = { .tree.strings = sl_buf_upto(INT32_MAX), .end_tag = "</" };
    sl_rc rc = build(&b, p->xml, text, encoded, NULL);

    if (p->xml->failure.rc != SL_OK) {
        rc = sl_xml_parser_status(p->xml, err);
    } else if (rc == SL_OK && b.format != NULL) {
        p->format = b.format->name;
        rc = b.format->report(p, &b.tree, err);
    } else if (rc == SL_E_BROKEN && b.too_deep) {
        rc = cut_fail_too_deep(p, err);
    } else if (rc == SL_E_BROKEN) {
        rc = is_truncated(&b, text) ? cut_fail_truncated(p, err) : SL_OK;
    } else if (rc != SL_OK) {
        rc = sl_fail_memory(err);
    }
    free(b.tree.elements);
    free(b.tree.ids);
    sl_buf_clear(&b.tree.strings);
    return rc;
}
