/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tests the parts of the Windows build that no command shows. windows/build links it, and
 * test_build.py runs it. A failure aborts.
 */
#include <assert.h>
#include <libxml/parser.h>
#include <openssl/x509.h>
#include <sodium.h>
#include <string.h>
#include <windows.h>

#include "crypto/internal.h"
#include "pipeline/threads.h"

static void printf_takes_numbered_arguments(void)
{
    const char *volatile format = "%3$s %2$zu %1$llu";
    char text[8], *whole = NULL;

    assert(asprintf(&whole, format, 1ull << 40, (size_t)1 << 33, "é") == 27);
    assert(strcmp(whole, "é 8589934592 1099511627776") == 0);
    assert(snprintf(text, sizeof text, format, 1000ull, (size_t)20, "a") == 9);
    assert(strcmp(text, "a 20 10") == 0);
    free(whole);
}

static void free_releases_aligned_memory(void)
{
    volatile uintptr_t at = (uintptr_t)aligned_alloc(4096, 1 << 20);
    MEMORY_BASIC_INFORMATION region;

    assert(at != 0 && at % 4096 == 0);
    free((void *)at);
    assert(VirtualQuery((void *)at, &region, sizeof region) != 0 && region.State == MEM_FREE);
}

static void a_timed_wait_sleeps(const struct sl_os *os)
{
    const uint64_t start = os->monotonic_ns(os->self);
    struct sl_mutex *mutex = NULL;

    assert(sl_mutex_new(&mutex, NULL) == SL_OK);
    sl_mutex_lock(mutex);
    sl_mutex_wait(mutex, 100);
    sl_mutex_unlock(mutex);
    sl_mutex_free(mutex);
    assert(os->monotonic_ns(os->self) - start > 50000000);
}

/* The locked pool is a static array, so it is part of the program's image. */
static void openssl_keys_are_in_the_locked_pool(void)
{
    MEMORY_BASIC_INFORMATION region;

    sl_crypto_locked_alloc_begin();
    void *key = OPENSSL_malloc(32);
    sl_crypto_locked_alloc_end(NULL);
    assert(VirtualQuery(key, &region, sizeof region) != 0 && region.Type == MEM_IMAGE);
    OPENSSL_free(key);
}

static void the_root_certificates_load(void)
{
    X509_STORE *store = X509_STORE_new();

    assert(X509_STORE_set_default_paths(store) == 1);
    assert(sk_X509_OBJECT_num(X509_STORE_get0_objects(store)) > 50);
    X509_STORE_free(store);
}

static void xml_may_be_in_a_code_page(void)
{
    static const char text[] = "<?xml version='1.0' encoding='windows-1256'?><a>\x81</a>";
    xmlDoc *document = xmlReadMemory(text, sizeof text - 1, NULL, NULL, 0);

    assert(document != NULL && strcmp((char *)document->children->children->content, "پ") == 0);
    xmlFreeDoc(document);
}

int wmain(void)
{
    assert(sl_crypto_init(sl_os_real(), NULL) == SL_OK);
    assert(!sodium_runtime_has_avx2() == !__builtin_cpu_supports("avx2"));
    printf_takes_numbered_arguments();
    free_releases_aligned_memory();
    a_timed_wait_sleeps(sl_os_real());
    openssl_keys_are_in_the_locked_pool();
    the_root_certificates_load();
    xml_may_be_in_a_code_page();
    return 0;
}
