/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Signatures, compared with those of an independent signer (botocore, by s3_botocore.py) over
 * requests with everything that has to be escaped, sorted or trimmed.
 */
#include "client/s3_sign.h"

#include "check.h"
#include "fake/folder.h"
#include "keeper/s3_server.h"

#define PAIRS 6

static const struct row {
    const char *method, *host, *path, *region, *id, *secret;
    int64_t seconds;
    struct sl_s3_pair query[PAIRS], headers[PAIRS];
} ROWS[] = {
    { "GET", "127.0.0.1:7480", "/films", "us-east-1", "AK", "secret", 0, { { 0 } }, { { 0 } } },
    { "PUT",
      "s3.example.org",
      "/films/a/f/ab/cd",
      "eu-west-3",
      "AK",
      "s/e+c=r",
      1764308000,
      { { 0 } },
      { { "if-none-match", "*" } } },
    { "GET",
      "s3.example.org",
      "/films",
      "eu-west-3",
      "AK",
      "x",
      4102444799,
      { { "prefix", "a b/c" },
        { "list-type", "2" },
        { "encoding-type", "url" },
        { "continuation-token", "1/+==?&%20~\xc3\xa9" } },
      { { 0 } } },
    { "GET",
      "b.example.org",
      "/",
      "r",
      "AK",
      "x",
      951782400,
      { { "a", "" }, { "a-b", "1" }, { "a.b", "2" }, { "a_b", "3" }, { "A", "4" }, { "a1", "5" } },
      { { 0 } } },
    { "GET",
      "h",
      "/b/\xc3\xa9 \xe6\x97\xa5/~'()*!,;:@&=$+",
      "r",
      "AK",
      "x",
      1709164800,
      { { 0 } },
      { { 0 } } },
    { "GET", "h", "/b/x%2Fy%zz/%", "r", "AK", "x", 1709251199, { { "%", "%25" } }, { { 0 } } },
    { "HEAD",
      "[::1]:9000",
      "/b/k",
      "r",
      "AK",
      "x",
      1,
      { { 0 } },
      { { "range", "bytes=0-1" },
        { "x-amz-meta-test", "  many   blanks  within " },
        { "x-amz-meta-test-two", "2" },
        { "x-amz-meta-a", "" } } },
    { "PUT",
      "h",
      "/b/k",
      "r",
      "AKIA/with+odd",
      "0123456789012345678901234567890123456789",
      86399,
      { { "versionId", "null" } },
      { { "x-amz-object-lock-mode", "COMPLIANCE" },
        { "x-amz-object-lock-retain-until-date", "2027-01-01T00:00:00Z" },
        { "x-amz-checksum-sha256", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=" },
        { "x-amz-sdk-checksum-algorithm", "SHA256" } } },
    { "DELETE", "h", "/b/a/../b/./c", "r", "AK", "x", 86400, { { "versioning", "" } }, { { 0 } } },
};
#define ROWS_COUNT (sizeof ROWS / sizeof *ROWS)

static size_t pairs_in(const struct sl_s3_pair *p)
{
    size_t n = 0;

    while (n < PAIRS && p[n].name != NULL)
        n++;
    return n;
}

static struct sl_s3_request request_of(const struct row *r)
{
    struct sl_s3_request q = { .method = r->method,
                               .host = r->host,
                               .path = r->path,
                               .query = r->query,
                               .query_count = pairs_in(r->query),
                               .headers = r->headers,
                               .header_count = pairs_in(r->headers),
                               .seconds = r->seconds };

    sl_sha256_of((struct sl_view){ (const uint8_t *)r->path, strlen(r->path) }, q.body_sha256);
    return q;
}

static struct sl_s3_key key_of(const struct row *r)
{
    return (struct sl_s3_key){ .id = { (const uint8_t *)r->id, strlen(r->id) },
                               .secret = { (const uint8_t *)r->secret, strlen(r->secret) },
                               .region = r->region };
}

/* As a JSON string; the tables hold no control characters. */
static void field(FILE *f, const char *text, const char *after)
{
    (void)fputc('"', f);
    for (; *text != '\0'; text++) {
        if (*text == '"' || *text == '\\')
            (void)fputc('\\', f);
        (void)fputc(*text, f);
    }
    (void)fprintf(f, "\"%s", after);
}

static void write_row(FILE *f, const struct row *r, const struct sl_s3_signed_request *s)
{
    const char *all[] = { r->method,    r->host,
                          r->path,      r->region,
                          r->id,        r->secret,
                          s->date + 12, s->content + strlen("x-amz-content-sha256: ") };

    for (size_t i = 0; i < sizeof all / sizeof *all; i++)
        field(f, all[i], "\t");
    field(f, "?", "\t");
    for (size_t i = 0; i < pairs_in(r->query); i++) {
        field(f, r->query[i].name, "\t");
        field(f, r->query[i].value, "\t");
    }
    field(f, "#", pairs_in(r->headers) > 0 ? "\t" : "\n");
    for (size_t i = 0; i < pairs_in(r->headers); i++) {
        field(f, r->headers[i].name, "\t");
        field(f, r->headers[i].value, i + 1 < pairs_in(r->headers) ? "\t" : "\n");
    }
}

static void sign__agrees_with_another_signer(void)
{
    static struct sl_s3_signed_request ours[ROWS_COUNT];
    char dir[FOLDER_TEXT], command[SL_PATH_MAX * 2], line[2048];
    struct sl_err err = { 0 };
    bool skipped = false;

    folder_new(NULL, dir);
    FILE *f = fopen(folder_path(dir, "in"), "we");
    for (size_t i = 0; i < ROWS_COUNT; i++) {
        struct sl_s3_request q = request_of(&ROWS[i]);
        struct sl_s3_key key = key_of(&ROWS[i]);
        CHECK_EQ(sl_s3_sign(&key, &q, &ours[i], &err), SL_OK);
        write_row(f, &ROWS[i], &ours[i]);
    }
    (void)fclose(f);
    (void)snprintf(command, sizeof command,
                   "/usr/bin/python3 '%s/tests/keeper/s3_botocore.py' <'%s/in' >'%s/out'",
                   getenv("SL_SOURCE"), dir, dir);
    CHECK_EQ(s3_run((const char *const[]){ "sh", "-c", command, NULL }), 0);
    f = fopen(folder_path(dir, "out"), "re");
    for (size_t i = 0; f != NULL && i < ROWS_COUNT && !skipped; i++) {
        char *got = fgets(line, sizeof line, f);
        if (got != NULL)
            line[strcspn(line, "\n")] = '\0';
        skipped = got != NULL && strcmp(line, "-") == 0;
        bool same = got != NULL && strcmp(ours[i].authorization + 15, line) == 0;
        if (!same && !skipped)
            printf("# row %zu: %s\n#    theirs %s\n", i, ours[i].authorization, line);
        CHECK(same || skipped);
    }
    CHECK(f != NULL);
    if (f != NULL)
        (void)fclose(f);
    folder_remove(dir);
    if (skipped)
        check_skip("no python3-botocore");
}

static void sign__escapes_the_target_as_it_was_signed(void)
{
    struct sl_s3_signed_request s = { 0 };
    struct sl_s3_request q = request_of(&ROWS[2]);
    struct sl_s3_key key = key_of(&ROWS[2]);
    struct sl_err err = { 0 };

    CHECK_EQ(sl_s3_sign(&key, &q, &s, &err), SL_OK);
    CHECK(strcmp(s.target, "/films?continuation-token=1%2F%2B%3D%3D%3F%26%2520~%C3%A9"
                           "&encoding-type=url&list-type=2&prefix=a%20b%2Fc") == 0);
    CHECK(strcmp(s.date, "x-amz-date: 20991231T235959Z") == 0);
}

/* The other signer has judged headers; a token is one more. */
static void sign__signs_a_token_as_the_header_that_it_is(void)
{
    static struct sl_s3_signed_request by_key, by_header;
    const char token[] = "FwoGZXIvYXdz/+==";
    struct sl_s3_pair header = { "x-amz-security-token", token };
    struct sl_s3_key key = key_of(&ROWS[0]);
    struct sl_s3_request q = request_of(&ROWS[0]);
    struct sl_err err = { 0 };

    q.headers = &header;
    q.header_count = 1;
    CHECK_EQ(sl_s3_sign(&key, &q, &by_header, &err), SL_OK);
    CHECK(by_header.token[0] == '\0');
    q.header_count = 0;
    key.token = (struct sl_view){ (const uint8_t *)token, sizeof token - 1 };
    CHECK_EQ(sl_s3_sign(&key, &q, &by_key, &err), SL_OK);
    CHECK(strcmp(by_key.authorization, by_header.authorization) == 0);
    CHECK(strcmp(by_key.token, "x-amz-security-token: FwoGZXIvYXdz/+==") == 0);
}

static void sign__refuses_what_is_too_long_or_said_twice(void)
{
    static char longer[SL_S3_TARGET_TEXT];
    struct sl_s3_pair twice[] = { { "a", "1" }, { "a", "1" } };
    struct sl_s3_signed_request s = { 0 };
    struct sl_s3_key key = key_of(&ROWS[0]);
    struct sl_err err = { 0 };

    memset(longer, 'x', sizeof longer - 1);
    struct sl_s3_request q = request_of(&ROWS[0]);
    q.path = longer;
    CHECK_EQ(sl_s3_sign(&key, &q, &s, &err), SL_OK);
    longer[0] = ' ';
    CHECK_EQ(sl_s3_sign(&key, &q, &s, &err), SL_E_USAGE);
    q = request_of(&ROWS[0]);
    q.query = twice;
    q.query_count = 2;
    CHECK_EQ(sl_s3_sign(&key, &q, &s, &err), SL_E_USAGE);
    q = request_of(&ROWS[0]);
    q.headers = twice;
    q.header_count = 2;
    CHECK_EQ(sl_s3_sign(&key, &q, &s, &err), SL_E_USAGE);
    q = request_of(&ROWS[0]);
    key.secret = (struct sl_view){ (const uint8_t *)longer, SL_S3_KEY_MAX + 1 };
    CHECK_EQ(sl_s3_sign(&key, &q, &s, &err), SL_E_USAGE);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(sign__agrees_with_another_signer),
        CASE(sign__escapes_the_target_as_it_was_signed),
        CASE(sign__signs_a_token_as_the_header_that_it_is),
        CASE(sign__refuses_what_is_too_long_or_said_twice),
    };

    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    return check_run(cases, sizeof cases / sizeof *cases);
}
