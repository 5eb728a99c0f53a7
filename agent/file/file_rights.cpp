#include "agent/file/file_rights.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>
#include <vector>

namespace sb::agent {

namespace {

constexpr const char *accessList = "system.posix_acl_access";
/// Larger than any realistic access list.
constexpr std::size_t maxList = 8192;

constexpr uid_t unchanged = static_cast<uid_t>(-1);

/// Returns the size of the copied list, 0 if there is none, or -1 with errno.
ssize_t copyAccessList(int from, int to)
{
    std::array<char, maxList> list{};
    const ssize_t size = ::fgetxattr(from, accessList, list.data(), list.size());
    if (size < 0)
        return errno == ENODATA || errno == ENOTSUP ? 0 : -1;
    const int set = ::fsetxattr(to, accessList, list.data(), static_cast<std::size_t>(size), 0);
    return set == 0 ? size : -1;
}

/// True if the user is a member of the group. A container may have no passwd entry for the user. In
/// that case, the user only counts as a member if the user ID equals the group ID.
bool isUserInGroup(uid_t user, gid_t group)
{
    std::array<char, 16384> texts{};
    passwd entry = {};
    passwd *known = nullptr;
    if (::getpwuid_r(user, &entry, texts.data(), texts.size(), &known) != 0 || !known)
        return user == group;
    int count = NGROUPS_MAX;
    std::vector<gid_t> groups(NGROUPS_MAX);
    if (::getgrouplist(entry.pw_name, entry.pw_gid, groups.data(), &count) < 0)
        return false;
    groups.resize(static_cast<std::size_t>(count));
    return std::ranges::contains(groups, group);
}

bool refused()
{
    errno = EPERM;
    return false;
}

} // namespace

bool keepReaders(int made, int directory, const QByteArray &name)
{
    const int old =
        ::openat(directory, name.constData(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
    if (old < 0)
        return errno == ENOENT;
    const auto keep = [&] {
        struct stat was = {};
        struct stat is = {};
        if (::fstat(old, &was) != 0 || ::fstat(made, &is) != 0)
            return false;
        const bool isOwners = was.st_uid == is.st_uid || ::fchown(made, was.st_uid, unchanged) == 0;
        const bool isGroups = was.st_gid == is.st_gid || ::fchown(made, unchanged, was.st_gid) == 0;
        const bool isForAll = (was.st_mode & S_IROTH) != 0;
        const bool isForGroup = (was.st_mode & S_IRGRP) != 0;
        const bool canOwnerRead =
            isOwners || was.st_uid == 0 || (isForGroup && isUserInGroup(was.st_uid, was.st_gid));
        if (!isForAll && ((isForGroup && !isGroups) || !canOwnerRead))
            return refused();
        // If the group couldn't be preserved, give the new group no more permissions than everyone
        // had before.
        const mode_t group = isGroups ? was.st_mode & S_IRWXG : (was.st_mode & S_IRWXO) << 3;
        if (::fchmod(made, (was.st_mode & (S_IRWXU | S_IRWXO)) | group) != 0)
            return false;
        // An ACL also has entries for the owner and the group, so it is only valid if both were
        // preserved.
        const ssize_t listed = copyAccessList(old, made);
        return listed == 0 || (listed > 0 && ((isOwners && isGroups) || refused()));
    };
    const bool isKept = keep();
    const int why = errno;
    ::close(old);
    errno = why;
    return isKept;
}

} // namespace sb::agent
