#include "agent/file/file_provider.h"
#include "shared/api/store_rules.h"

#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <string>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>

#include <QFile>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace fs = std::filesystem;

namespace {

constexpr QStringView suffix = u".json";

QString placeOf(const fs::path &directory, const fs::path &root)
{
    return QString::fromStdString(directory.lexically_relative(root).native());
}

/// Converts an error from reading a directory. A missing permission is permanent, and other errors
/// may be temporary.
core::Failure unreadable(const std::error_code &why, const fs::path &directory,
                         const fs::path &root)
{
    const QString words = QString::fromStdString(why.message());
    if (why != std::errc::permission_denied && why != std::errc::operation_not_permitted)
        return failure(ErrorCode::Unavailable, u"SB_FILE_ROOT cannot be read: "_s + words);
    return failure(ErrorCode::InvalidValue,
                   u"The directory %1 in SB_FILE_ROOT cannot be read: %2."_s.arg(
                       placeOf(directory, root), words));
}

bool isDirectory(const fs::directory_entry &entry)
{
    std::error_code why;
    return entry.symlink_status(why).type() == fs::file_type::directory;
}

/// True for a directory that this user may not list or enter.
bool isInaccessibleDirectory(const fs::directory_entry &entry)
{
    return isDirectory(entry) &&
           ::faccessat(AT_FDCWD, entry.path().c_str(), R_OK | X_OK, AT_EACCESS) != 0 &&
           errno == EACCES;
}

/// True for `lost+found`, which a file system creates in its own root.
bool isLostAndFound(const fs::recursive_directory_iterator &entry)
{
    return entry.depth() == 0 && entry->path().filename() == "lost+found";
}

bool isBundle(const fs::directory_entry &entry)
{
    return entry.path().native().ends_with(".json");
}

/// True if a hidden directory contains secret files. If it has none, like `.git`, or the agent
/// can't read it, we don't report it as a gap in the listing.
bool hasBundles(const fs::path &directory)
{
    std::error_code why;
    fs::recursive_directory_iterator entry(directory, fs::directory_options::skip_permission_denied,
                                           why);
    while (!why && entry != fs::end(entry) && !isBundle(*entry))
        entry.increment(why);
    return !why && entry != fs::end(entry);
}

/// False for names that are not UTF-8, and for files such as `.json` and `..json`.
bool hasValidName(const fs::path &path, const QString &ref)
{
    const QString last = ref.section(u'/', -1);
    const std::string name = path.filename().native();
    return QString::fromStdString(name).toStdString() == name && isListable(ref) &&
           last.count(u'.') < last.size();
}

/// A path that may contain secrets but is left out of the listing.
struct FileGap
{
    QString ref = {};
    QString why = {};
};

std::optional<FileGap> gapOfBundle(const fs::directory_entry &entry, const QString &place)
{
    const QString ref = place.chopped(suffix.size());
    if (!hasValidName(entry.path(), ref))
        return FileGap{place, invalidName.toString()};
    std::error_code why;
    const fs::file_type type = entry.symlink_status(why).type();
    // A file that is gone or can't be examined isn't reported as a gap here. listedAt() handles it.
    if (why || type == fs::file_type::regular)
        return std::nullopt;
    return FileGap{ref,
                   type == fs::file_type::symlink ? u"is a link"_s : u"is not a regular file"_s};
}

std::optional<FileGap> gapOfFolder(const fs::recursive_directory_iterator &entry,
                                   const QString &place)
{
    const QString folder = place + u'/';
    const bool isHidden = api::isKeptForFiles(place.section(u'/', -1));
    std::error_code why;
    // Report dangling links too, because they may point to a directory that isn't mounted.
    if (entry->is_symlink(why) && !isHidden && !entry->is_regular_file(why))
        return FileGap{folder, u"is a link"_s};
    if (!isDirectory(*entry) || isLostAndFound(entry) || (isHidden && !hasBundles(entry->path())))
        return std::nullopt;
    // Skip the folder if even the shortest secret name in it would be invalid.
    if (isHidden || !hasValidName(entry->path(), folder + u'x'))
        return FileGap{folder, invalidName.toString()};
    if (entry.depth() >= deepestListed)
        return FileGap{folder, u"too deep"_s};
    if (isInaccessibleDirectory(*entry))
        return FileGap{folder, u"permission denied"_s};
    return std::nullopt;
}

/// Returns nullopt if the file no longer exists or is not a regular file.
Result<std::optional<ListedSecret>> listedAt(const fs::path &file, const QString &ref,
                                             const fs::path &root)
{
    struct stat facts = {};
    if (::lstat(file.c_str(), &facts) != 0 && errno != ENOENT)
        return unreadable({errno, std::generic_category()}, file.parent_path(), root);
    if (!S_ISREG(facts.st_mode))
        return std::optional<ListedSecret>();
    const std::int64_t nanos =
        std::int64_t(facts.st_mtim.tv_sec) * 1'000'000'000 + facts.st_mtim.tv_nsec;
    return std::optional(ListedSecret{.secretRef = ref,
                                      .version = QString::number(nanos),
                                      .updatedAt = core::Timestamp{nanos / 1000}});
}

} // namespace

Result<std::vector<ListedSecret>> FileProvider::list(const ListTarget &target,
                                                     const std::stop_token &stop)
{
    if (const auto known = checkOptionNames(u"file"_s, target.config); !known)
        return failure(known);
    const QString prefix = target.scope.value_or(QString());
    const fs::path root(QFile::encodeName(m_root).toStdString());
    std::vector<ListedSecret> listed;
    std::error_code why;
    // The iterator doesn't follow links to directories. It only opens a directory when it advances,
    // so any error is about the previous entry, which `last` remembers.
    fs::recursive_directory_iterator entry(root, why);
    fs::path last = root;
    for (; !why && entry != fs::end(entry); entry.increment(why)) {
        if (stop.stop_requested())
            return failure(ErrorCode::Unavailable, u"stopped"_s);
        last = entry->path();
        const QString place = placeOf(last, root);
        const auto gap = isBundle(*entry) ? gapOfBundle(*entry, place) : gapOfFolder(entry, place);
        if (gap || api::isKeptForFiles(place.section(u'/', -1)) || isLostAndFound(entry))
            entry.disable_recursion_pending();
        if (gap && (gap->ref.startsWith(prefix) || prefix.startsWith(place + u'/')))
            target.leaveOut(gap->ref, gap->why);
        if (gap || !isBundle(*entry) || !place.chopped(suffix.size()).startsWith(prefix))
            continue;
        auto secret = listedAt(last, place.chopped(suffix.size()), root);
        if (!secret)
            return failure(secret);
        if (const auto added = addListed(listed, std::move(*secret)); !added)
            return failure(added);
    }
    if (!why)
        return listed;
    if (const auto well = probe(stop); !well)
        return failure(well);
    return unreadable(why, last, root);
}

} // namespace sb::agent
