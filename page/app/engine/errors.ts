// SPDX-License-Identifier: GPL-3.0-or-later
//
// Error numbers for the C, and which of them each error of the browser means.

import { noteBrowserError } from "./disk_meter";

/** As emscripten's errno.h has them. */
export const ERRNO = {
    EAGAIN: 6, EBADF: 8, EBUSY: 10, EEXIST: 20, EFBIG: 22, EINTR: 27, EINVAL: 28, EIO: 29,
    EISDIR: 31, ENAMETOOLONG: 37, ENODEV: 43, ENOENT: 44, ENOSPC: 51, ENOTDIR: 54,
    ENOTEMPTY: 55, EPERM: 63, EROFS: 69, EXDEV: 75, ECANCELED: 11, ENOTSUP: 138, ESTALE: 72,
};

const BROWSER_ERRORS: Record<string, number> = {
    NotFoundError: ERRNO.ENOENT,
    TypeMismatchError: ERRNO.ENOTDIR,
    QuotaExceededError: ERRNO.ENOSPC,
    InvalidModificationError: ERRNO.ENOTEMPTY,
    // Not EACCES, for which the command would advise chown.
    NotAllowedError: ERRNO.EPERM,
    NoModificationAllowedError: ERRNO.EPERM,
    SecurityError: ERRNO.EPERM,
};

class SystemError extends Error {
    constructor(public errno: number) {
        super("errno " + errno);
    }
}

export function fail(errno: number): never {
    throw new SystemError(errno);
}

export function isNamed(error: unknown, name: string) {
    return error instanceof Error && error.name === name;
}

/** Any other error is a defect of these scripts. It is thrown on, and ends the command. */
export function errnoOf(error: unknown) {
    if (error instanceof SystemError)
        return error.errno;
    if (!(error instanceof DOMException))
        throw error;
    noteBrowserError(error);
    return BROWSER_ERRORS[error.name] || ERRNO.EIO;
}
