/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Adds numbered arguments to printf(), and describes the errno values that Windows' C library
 * (msvcrt) does not know.
 */
#include <gpg-error.h>
#include <stdarg.h>
#include <string.h>

int __real___mingw_vsnprintf(char *to, size_t size, const char *format, va_list arguments);

/* mingw's snprintf() and vsnprintf() call this. mingw lacks numbered arguments such as "%1$s", so
 * those formats go to libgpg-error. */
int __wrap___mingw_vsnprintf(char *to, size_t size, const char *format, va_list arguments)
{
    if (strchr(format, '$') != NULL)
        return gpgrt_vsnprintf(size > 0 ? to : NULL, size, format, arguments);
    return __real___mingw_vsnprintf(to, size, format, arguments);
}

int __wrap___mingw_vasprintf(char **ret, const char *format, va_list arguments)
{
    va_list copy;

    va_copy(copy, arguments);
    const int len = __wrap___mingw_vsnprintf(NULL, 0, format, copy);
    va_end(copy);
    *ret = len >= 0 ? malloc((size_t)len + 1) : NULL;
    return *ret != NULL ? __wrap___mingw_vsnprintf(*ret, (size_t)len + 1, format, arguments) : -1;
}

const char *strerrordesc_np(int number)
{
    switch (number) {
    case EBUSY: return "Another program is using it";
    case ECANCELED: return "Operation cancelled";
    case EDQUOT: return "Disk quota exceeded";
    case EHOSTUNREACH:
    case ENOTCONN: return "The network folder cannot be reached";
    case ELOOP: return "It is a link or a junction";
    case ENOMEDIUM: return "No disk or card is in the drive";
    case ENOMEM: return "Cannot allocate memory";
    case ENOTSUP:
    case EOPNOTSUPP: return "Operation not supported";
    case EOVERFLOW: return "Value too large";
    case ESTALE: return "The disk was removed or changed";
    case ETIMEDOUT: return "Timed out";
    case EUCLEAN: return "The file system is damaged";
    default: return number >= 0 && number < _sys_nerr ? _sys_errlist[number] : "Unknown error";
    }
}
