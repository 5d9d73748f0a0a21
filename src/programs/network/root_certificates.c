/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Maps the file of root certificates with mmap(), so that it uses no memory unless a connection
 * reads it.
 */
#include "network/root_certificates.h"

#include <fcntl.h>
#include <sys/mman.h>

#include "net/net.h"

struct sl_view sl_root_certificates_map(const struct sl_os *os)
{
    const char *path = sl_net_find_system_ca_file(os);
    SL_AUTO_FD file = { os, os->open(os->self, SL_OS_CWD, path, O_RDONLY, 0, 0) };
    struct stat st;

    if (file.fd < 0 || os->fstat(os->self, file.fd, &st) != 0)
        return (struct sl_view){ 0 };
    const void *at = mmap(NULL, (size_t)st.st_size, PROT_READ, MAP_PRIVATE, file.fd, 0);
    return at != MAP_FAILED ? (struct sl_view){ at, (size_t)st.st_size } : (struct sl_view){ 0 };
}
