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
    char end_tag[64]; /* the start of the root element's end tag, such as "</mlt" */
    uint32_t current;
    unsigned ignored_depth;
    bool too_deep, closed;
};

static const char *element_name(const struct cut_tree *t, uint32_t e)
{
    return (const char *)t->strings.at + t->elements[e].name;
}

bool sl_cut_xml_has_name(const struct cut_tree *t, uint32_t e, const char *names)
{
    return sl_cut_is_one_of_nocase(sl_view_of(element_name(t, e)), names);
}

uint32_t sl_cut_xml_child(const struct cut_tree *t, uint32_t e, const char *names)
{
    for (uint32_t child = e + 1; child < t->elements[e].end; child = t->elements[child].end) {
        if (sl_cut_xml_has_name(t, child, names))
            return child;
    }
    return 0;
}

uint32_t sl_cut_xml_child_with_attribute(const struct cut_tree *t, uint32_t e,
                                         const char *attribute, const char *value)
{
    for (uint32_t child = e + 1; child < t->elements[e].end; child = t->elements[child].end) {
        if (sl_view_is(sl_cut_xml_attribute(t, child, attribute), value))
            return child;
    }
    return 0;
}

struct sl_view sl_cut_xml_text(const struct cut_tree *t, uint32_t e)
{
    return sl_view_of((const char *)t->strings.at + t->elements[e].text);
}

static const char *next_string(const char *string)
{
    return string + strlen(string) + 1;
}

struct sl_view sl_cut_xml_attribute(const struct cut_tree *t, uint32_t e, const char *name)
{
    for (const char *at = next_string(element_name(t, e)); *at != '\0';
         at = next_string(next_string(at))) {
        if (strcmp(at, name) == 0)
            return sl_view_of(next_string(at));
    }
    return sl_view_of("");
}

bool sl_cut_xml_mark_if_unvisited(struct cut_tree *t, uint32_t e)
{
    const bool first = e != 0 && !t->elements[e].visited;

    t->elements[e].visited = true;
    return first;
}

/* ---- finding elements by id ---- */

static int compare_by_id_then_name(const void *left, const void *right)
{
    const struct cut_id *a = left, *b = right;
    const int cmp = strcmp(a->id, b->id);

    return cmp != 0 ? cmp : strcmp(a->name, b->name);
}

uint32_t sl_cut_xml_find_by_id(const struct cut_tree *t, const char *name, struct sl_view id)
{
    const struct cut_id key = { .name = name, .id = (const char *)id.at };
    const struct cut_id *found =
        t->id_count > 0 ? bsearch(&key, t->ids, t->id_count, sizeof key, compare_by_id_then_name)
                        : NULL;

    return found != NULL ? found->element : 0;
}

static sl_rc build_id_index(struct cut_tree *t, struct sl_err *err)
{
    size_t count = 0;

    for (uint32_t e = CUT_ROOT; e < t->count; e++) {
        const struct sl_view id = sl_cut_xml_attribute(t, e, "id");
        if (id.len == 0)
            continue;
        SL_TRY(sl_array_grow((void **)&t->ids, count, &t->id_capacity, sizeof *t->ids, err));
        t->ids[count++] =
            (struct cut_id){ element_name(t, e), (const char *)id.at, e, t->elements[e].end - e };
    }
    if (count > 0)
        qsort(t->ids, count, sizeof *t->ids, compare_by_id_then_name);
    for (size_t i = 0; i < count; i++) {
        if (t->id_count == 0 || compare_by_id_then_name(&t->ids[t->id_count - 1], &t->ids[i]) != 0)
            t->ids[t->id_count++] = t->ids[i];
        else if (t->ids[i].size > t->ids[t->id_count - 1].size)
            t->ids[t->id_count - 1] = t->ids[i];
    }
    return SL_OK;
}

/* ---- building the element tree of an XML cut ---- */

/* Also turns "&#38;" into '&'. libxml2 leaves that escape in attributes, because it does not expand
 * entities. */
static sl_rc store_string(struct cut_tree *t, struct sl_view text, struct sl_err *err)
{
    text.len = text.len < CUT_VALUE_MAX ? text.len : CUT_VALUE_MAX;
    while (text.len > 0) {
        const uint8_t *ampersand = memchr(text.at, '&', text.len);
        const size_t len = ampersand != NULL ? (size_t)(ampersand - text.at) + 1 : text.len;
        SL_TRY(sl_buf_put(&t->strings, (struct sl_view){ text.at, len }, err));
        text = sl_cut_skip_bytes(text, len);
        if (sl_cut_starts_with_nocase(text, "#38;"))
            text = sl_cut_skip_bytes(text, strlen("#38;"));
    }
    return sl_buf_put(&t->strings, (struct sl_view){ (const uint8_t *)"", 1 }, err);
}

static sl_rc add_element_to_tree(struct builder *b, const char *name,
                                 const struct sl_xml_attributes *attrs, struct sl_err *err)
{
    struct cut_tree *t = &b->tree;

    SL_TRY(sl_array_grow((void **)&t->elements, t->count, &t->capacity, sizeof *t->elements, err));
    t->elements[t->count] =
        (struct cut_element){ .parent = b->current, .name = (uint32_t)t->strings.len };
    b->current = (uint32_t)t->count++;
    SL_TRY(store_string(t, sl_view_of(name), err));
    for (size_t i = 0; attrs != NULL && b->format->attributes[i] != NULL; i++) {
        struct sl_view value;
        if (!sl_xml_get_attribute(attrs, b->format->attributes[i], &value))
            continue;
        SL_TRY(store_string(t, sl_view_of(b->format->attributes[i]), err));
        SL_TRY(store_string(t, value, err));
    }
    return store_string(t, sl_view_of(""), err);
}

static sl_rc open_tree_element(void *ctx, const char *xml_namespace, const char *name,
                               unsigned depth, const struct sl_xml_attributes *attrs,
                               struct sl_err *err)
{
    static const struct cut_xml_format *const FORMATS[] = { &cut_fcp7, &cut_fcpxml, &cut_mlt,
                                                            NULL };
    struct builder *b = ctx;

    (void)xml_namespace;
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
    if (!sl_cut_is_one_of_nocase(sl_view_of(name), b->format->ignored))
        return add_element_to_tree(b, name, attrs, err);
    b->ignored_depth = depth;
    return SL_OK;
}

static sl_rc close_tree_element(void *ctx, const char *xml_namespace, const char *name,
                                unsigned depth, struct sl_view text, struct sl_err *err)
{
    struct builder *b = ctx;
    struct cut_element *e = &b->tree.elements[b->current];

    (void)xml_namespace, (void)name;
    b->too_deep = false;
    b->closed = depth == 1;
    if (b->format == NULL || b->ignored_depth != 0) {
        if (depth == b->ignored_depth)
            b->ignored_depth = 0;
        return SL_OK;
    }
    e->end = (uint32_t)b->tree.count;
    e->text = (uint32_t)b->tree.strings.len;
    b->current = e->parent;
    return store_string(&b->tree, sl_xml_trim(text), err);
}

static sl_rc parse_xml_into_tree(struct builder *b, struct sl_xml_parser *parser,
                                 struct sl_view text, bool is_non_utf8, struct sl_err *err)
{
    SL_AUTO_CLEAR(xml_document) xml = { .parser = parser,
                                        .bytes_max = INT32_MAX,
                                        .is_project = true };

    xml.callbacks = (struct sl_xml_callbacks){ b, open_tree_element, close_tree_element };
    xml.needs_decoding = is_non_utf8;
    SL_TRY(add_element_to_tree(b, "", NULL, err));
    SL_TRY(sl_xml_document_parse_bytes(&xml, text, err));
    SL_TRY(sl_xml_document_end(&xml, err));
    return build_id_index(&b->tree, err);
}

/* Distinguishes a document that lost its end from a fragment, or one with a syntax error. */
static bool is_xml_truncated(const struct builder *b, struct sl_view text)
{
    const bool document = b->format != NULL || sl_cut_starts_with_nocase(text, "<?xml") ||
                          sl_cut_starts_with_nocase(text, "<!DOCTYPE");

    return document && !b->closed &&
           (!sl_cut_contains(text, b->end_tag) || text.at[text.len - 1] != '>');
}

sl_rc sl_cut_report_media_in_xml(struct cut_parser *p, struct sl_view text, bool is_non_utf8,
                                 struct sl_err *err)
{
    struct builder b = { .tree.strings = sl_buf_upto(INT32_MAX), .end_tag = "</" };
    sl_rc rc = parse_xml_into_tree(&b, p->xml, text, is_non_utf8, NULL);

    if (p->xml->failure.rc != SL_OK) {
        rc = sl_xml_parser_status(p->xml, err);
    } else if (rc == SL_OK && b.format != NULL) {
        p->format = b.format->name;
        rc = b.format->report(p, &b.tree, err);
    } else if (rc == SL_E_BROKEN && b.too_deep) {
        rc = sl_cut_fail_too_deep(p, err);
    } else if (rc == SL_E_BROKEN) {
        rc = is_xml_truncated(&b, text) ? sl_cut_fail_truncated(p, err) : SL_OK;
    } else if (rc != SL_OK) {
        rc = sl_fail_memory(err);
    }
    free(b.tree.elements);
    free(b.tree.ids);
    sl_buf_clear(&b.tree.strings);
    return rc;
}
