/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What keepers want to be shown: read, refused without a piece of it in the message, looked up, and
 * narrowed to whoever may do less.
 */
#include "keeper/credentials.h"

#include "base/bytes.h"
#include "check.h"
#include "fake/folder.h"

static struct sl_view view_of(const char *text)
{
    return (struct sl_view){ (const uint8_t *)text, strlen(text) };
}

static sl_rc reads(const char *text, char url[64], struct sl_secret **ret, struct sl_err *err)
{
    return sl_credentials_parse(sl_os_real(), view_of(text), url, 64, ret, err);
}

static struct sl_secret *good(const char *text)
{
    struct sl_secret *words = NULL;
    char url[64] = "";
    struct sl_err err = { 0 };

    CHECK_EQ(reads(text, url, &words, &err), SL_OK);
    if (err.text[0] != '\0')
        printf("# %s\n", err.text);
    return words;
}

static bool is(const struct sl_secret *words, const char *text)
{
    struct sl_view have = words != NULL ? sl_secret_expose(words) : (struct sl_view){ 0 };

    return have.len == strlen(text) && (have.len == 0 || memcmp(have.at, text, have.len) == 0);
}

static bool word_is(const struct sl_secret *words, enum sl_access_role part, const char *name,
                    const char *value)
{
    struct sl_view have;

    return sl_credentials_get(words, part, name, &have) && have.len == strlen(value) &&
           memcmp(have.at, value, have.len) == 0;
}

static void read__puts_words_into_their_one_form(void)
{
    static const struct {
        const char *given, *form;
    } rows[] = {
        { "user=me\npassword=s p=a\n", "password=s p=a\nuser=me\n" },
        { "user=me", "user=me\n" },
        { "\r\nuser=me\r\n\r\na-1=x\r\n", "a-1=x\nuser=me\n" },
        { "write.key=w\nkey=all\nread.key=r\n", "key=all\nread.key=r\nwrite.key=w\n" },
        { "ab=2\na=1\n", "a=1\nab=2\n" },
        { "password=@@home\n", "password=@home\n" },
        { "password=\xc3\xa9t\xc3\xa9\n", "password=\xc3\xa9t\xc3\xa9\n" },
        { "", "" },
        { "\n\n", "" },
        /* As programs and people save it. */
        { "\xef\xbb\xbfuser=me\n   \n", "user=me\n" },
        { "user = me \nkey= k\xc2\xa0\r\r\n", "key=k\nuser=me\n" },
        { "user=\"me\"\nkey=\xe2\x80\x9c=k=\xe2\x80\x9d\n", "key==k=\nuser=me\n" },
        { "password=\"\"quoted\"\"\n", "password=\"quoted\"\n" },
        { "> user=me\n> > key=>k\n", "key=>k\nuser=me\n" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        SL_AUTO_FREE(secret) *words = good(rows[i].given);
        CHECK(is(words, rows[i].form));
        CHECK(words == NULL || sl_credentials_validate(sl_secret_expose(words), NULL) == SL_OK);
    }
}

static void read__takes_an_invitation_address_first(void)
{
    SL_AUTO_FREE(secret) *words = NULL;
    char url[64] = "";

    CHECK_EQ(reads("keep://box.example:7/pin  write=W read=R audit=A\nuser=x\n", url, &words, NULL),
             SL_OK);
    CHECK(strcmp(url, "keep://box.example:7/pin") == 0);
    CHECK(is(words, "audit=A\nread=R\nuser=x\nwrite=W\n"));
    sl_secret_free(SL_TAKE(words));
    CHECK_EQ(reads("s3://host/b", url, &words, NULL), SL_OK);
    CHECK(strcmp(url, "s3://host/b") == 0 && words == NULL);
    CHECK_EQ(reads("user=x\n", url, &words, NULL), SL_OK);
    CHECK(url[0] == '\0');
}

static void read__refuses_odd_words_and_shows_nothing_of_them(void)
{
    static const char *const bad[] = {
        "hunter2",
        "Hunter2=x",
        "=hunter2",
        "1a=hunter2",
        "a_b=hunter2",
        "write.=hunter2",
        "write.write.a=hunter2",
        "other.a=hunter2",
        "entry.a=hunter2",
        "a=",
        "a= \t",
        "a=hun\tter2",
        "a=hunter2\x1b[2J",
        "a=hunter2\x7f",
        "a=hunter2\xc2\x9b",
        "a=hunter2\xff",
        "hunter2=a\nhunter2=b\n",
        "a=b\nkeep://hunter2\n",
        "keep://hunter2\nkeep://hunter2\n",
        "keep://hunter2\x1b\n",
        "keep://hunter2aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\n",
        "keep://host hunter2\n",
        "a=@/nowhere/hunter2\n",
        "a=@\n",
        "a=@/dev/null\n",
        "a=@/\n",
    };

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        struct sl_secret *words = NULL;
        char url[64] = "as it was";
        struct sl_err err = { 0 };
        sl_rc rc = reads(bad[i], url, &words, &err);
        CHECK(rc == SL_E_USAGE || rc == SL_E_SYSTEM || rc == SL_E_MISSING);
        CHECK(words == NULL && strcmp(url, "as it was") == 0);
        CHECK(strcasestr(err.text, "hunter") == NULL && err.text[0] != '\0');
        if (rc == SL_OK)
            printf("# row %zu was taken\n", i);
        sl_secret_free(words);
    }
    SL_AUTO_FREE(secret) *words = NULL;
    char url[64] = "";
    CHECK_EQ(sl_credentials_parse(sl_os_real(), (struct sl_view){ (const uint8_t *)"a=b\0c", 5 },
                                  url, 64, &words, NULL),
             SL_E_USAGE);
}

static void read__takes_utf_16(void)
{
    static const uint8_t file[] = { 0xff, 0xfe, 'k', 0, '=', 0, 0xe9, 0, '\r', 0, '\n', 0 };
    SL_AUTO_FREE(secret) *words = NULL;
    char url[64] = "";

    CHECK_EQ(sl_credentials_parse(sl_os_real(), (struct sl_view){ file, sizeof file }, url,
                                  sizeof url, &words, NULL),
             SL_OK);
    CHECK(is(words, "k=\xc3\xa9\n"));
}

static void read__keeps_to_its_limits(void)
{
    char text[SL_CREDENTIALS_BYTES_MAX + 2], url[64] = "";
    SL_AUTO_FREE(secret) *words = NULL;
    SL_AUTO_FREE(secret) *more = NULL;

    memset(text, 'x', sizeof text);
    memcpy(text, "a=", 2);
    text[SL_CREDENTIALS_BYTES_MAX - 1] = '\n';
    text[SL_CREDENTIALS_BYTES_MAX] = '\0';
    CHECK_EQ(reads(text, url, &words, NULL), SL_OK);
    CHECK(is(words, text));
    memcpy(text + SL_CREDENTIALS_BYTES_MAX - 1, "x", 2);
    CHECK_EQ(reads(text, url, &more, NULL), SL_E_USAGE);
    size_t len = 0;
    for (unsigned i = 0; i <= SL_CREDENTIALS_COUNT_MAX; i++) {
        CHECK_EQ(reads(len > 0 ? text : "", url, &more, NULL), SL_OK);
        sl_secret_free(SL_TAKE(more));
        len += (size_t)sprintf(text + len, "a%u=b\n", i);
    }
    CHECK_EQ(reads(text, url, &more, NULL), SL_E_USAGE);
}

static void read__takes_a_file_as_base64(void)
{
    char dir[FOLDER_TEXT], text[FOLDER_TEXT * 5], url[64] = "";
    static uint8_t big[SL_CREDENTIALS_FILE_MAX + 1];
    SL_AUTO_FREE(secret) *words = NULL;
    SL_AUTO_FREE(secret) *back = NULL;
    struct sl_view value;

    folder_new(NULL, dir);
    CHECK_EQ(folder_write(folder_path(dir, "key"), "\0\xff line\n", 8), 0);
    (void)snprintf(text, sizeof text, "key=@%s\nuser=me\n", folder_path(dir, "key"));
    CHECK_EQ(reads(text, url, &words, NULL), SL_OK);
    CHECK(is(words, "key=AP8gbGluZQo=\nuser=me\n"));
    CHECK(sl_credentials_get(words, SL_ACCESS_WRITE, "key", &value));
    CHECK_EQ(sl_secret_from_base64(value, &back, NULL), SL_OK);
    CHECK(is(back, "") == false && memcmp(sl_secret_expose(back).at, "\0\xff line\n", 8) == 0);
    CHECK_EQ(folder_write(folder_path(dir, "big"), big, sizeof big), 0);
    (void)snprintf(text, sizeof text, "key=@%s\n", folder_path(dir, "big"));
    struct sl_secret *none = NULL;
    CHECK_EQ(reads(text, url, &none, NULL), SL_E_USAGE);
    CHECK_EQ(mkfifo(folder_path(dir, "pipe"), 0600), 0);
    (void)snprintf(text, sizeof text, "key=@%s\n", folder_path(dir, "pipe"));
    CHECK_EQ(reads(text, url, &none, NULL), SL_E_USAGE);
    CHECK(none == NULL);
    folder_remove(dir);
}

static void check__takes_the_one_form_only(void)
{
    static const char *const bad[] = {
        "",        "a=b",   "a=b\n\n",    "b=1\na=2\n", "a=1\na=2\n", "a=\n",
        "a=b\r\n", "A=b\n", "keep://x\n", "\n",         "a=b \n",
    };

    CHECK_EQ(sl_credentials_validate(view_of("a=@/etc/passwd\nb=c\n"), NULL), SL_OK);
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        CHECK_EQ(sl_credentials_validate(view_of(bad[i]), NULL), SL_E_BROKEN);
}

static void word__is_the_parts_own_first(void)
{
    SL_AUTO_FREE(secret) *w = good("key=all\nwrite.key=w\nread.only=r\nwrite=T\nkeys=no\n");
    struct sl_view none;

    CHECK(word_is(w, SL_ACCESS_WRITE, "key", "w"));
    CHECK(word_is(w, SL_ACCESS_READ, "key", "all"));
    CHECK(word_is(w, SL_ACCESS_AUDIT, "key", "all"));
    CHECK(word_is(w, SL_ACCESS_WRITE, "write", "T"));
    CHECK(word_is(w, SL_ACCESS_AUDIT, "only", "r"));
    CHECK(!sl_credentials_get(w, SL_ACCESS_WRITE, "only", &none) && none.len == 0);
    CHECK(!sl_credentials_get(w, SL_ACCESS_WRITE, "ke", &none));
    CHECK(!sl_credentials_get(NULL, SL_ACCESS_READ, "key", &none));
}

static void narrow__leaves_each_what_it_needs(void)
{
    static const struct {
        const char *all, *kit, *reader;
        bool apart;
    } rows[] = {
        { "write=W\nread=R\naudit=A\n", "write=W\n", "audit=A\nread=R\n", true },
        { "user=u\npassword=p\n", "password=p\nuser=u\n", "password=p\nuser=u\n", false },
        { "write.key=w\nread.key=r\nca=c\n", "ca=c\nwrite.key=w\n", "ca=c\nread.key=r\n", true },
        { "key=admin\nwrite.key=w\n", "write.key=w\n", "key=admin\n", true },
        { "key=writer\nread.key=r\n", "key=writer\n", "read.key=r\n", true },
        { "read=R\n", "", "read=R\n", true },
        { "write=W\nread=R\nentry=E\n", "write=W\n", "entry=E\nread=R\n", true },
        { "write=W\n", "write=W\n", "", true },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        SL_AUTO_FREE(secret) *w = good(rows[i].all);
        SL_AUTO_FREE(secret) *kit = NULL;
        SL_AUTO_FREE(secret) *reader = NULL;
        bool narrower = !rows[i].apart;
        CHECK_EQ(sl_credentials_for_role(w, SL_ACCESS_WRITE, &kit, &narrower, NULL), SL_OK);
        CHECK_EQ(sl_credentials_without_write_role(w, &reader, NULL), SL_OK);
        CHECK(is(kit, rows[i].kit));
        CHECK(is(reader, rows[i].reader));
        CHECK_EQ(narrower, rows[i].apart);
    }
    SL_AUTO_FREE(secret) *none = NULL;
    bool narrower = false;
    CHECK_EQ(sl_credentials_for_role(NULL, SL_ACCESS_WRITE, &none, &narrower, NULL), SL_OK);
    CHECK(none == NULL && narrower);
}

static void entry__takes_the_place_of_another(void)
{
    static const uint8_t token[] = { 0xab, 0xcd };
    static const char *const rows[][2] = {
        { "read=R\naudit=A\n", "audit=A\nentry=abcd\nread=R\n" },
        { "read=R\nentry=E\nentry2=F\n", "entry=abcd\nentry2=F\nread=R\n" },
        { "", "entry=abcd\n" },
    };

    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        SL_AUTO_FREE(secret) *w = good(rows[i][0]);
        SL_AUTO_FREE(secret) *with = NULL;
        CHECK_EQ(sl_credentials_with_entry_token(w, (struct sl_view){ token, sizeof token }, &with,
                                                 NULL),
                 SL_OK);
        CHECK(is(with, rows[i][1]));
    }
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(read__puts_words_into_their_one_form),
        CASE(read__takes_an_invitation_address_first),
        CASE(read__refuses_odd_words_and_shows_nothing_of_them),
        CASE(read__takes_utf_16),
        CASE(read__keeps_to_its_limits),
        CASE(read__takes_a_file_as_base64),
        CASE(check__takes_the_one_form_only),
        CASE(word__is_the_parts_own_first),
        CASE(narrow__leaves_each_what_it_needs),
        CASE(entry__takes_the_place_of_another),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
