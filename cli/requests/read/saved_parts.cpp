#include "cli/requests/read/saved_parts.h"

#include "cli/terminal/output.h"
#include "cli/terminal/terminal_text.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"
#include "shared/core/base64_text.h"
#include "shared/core/private_file.h"

#include <algorithm>

#include <QDir>
#include <QFileInfo>
#include <QTemporaryFile>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString partNoteSuffix = u".path"_s;

QString folderOfParts(const OutputTarget &output)
{
    const QDir folder = QFileInfo(output.file).dir();
    return folder.exists() ? folder.canonicalPath() : folder.absolutePath();
}

QStringList pathsMatching(const QDir &folder, const QString &pattern)
{
    QStringList paths = folder.entryList({pattern}, QDir::Files | QDir::Hidden);
    for (QString &path : paths)
        path = folder.filePath(path);
    return paths;
}

QStringList notesOfParts(const OutputTarget &output, const QString &pattern)
{
    const QStringList notes = pathsMatching(output.login.directory(), pattern + partNoteSuffix);
    // Ignore the notes if other users can change their directory. sbctl never writes notes to such
    // a directory, so they can't be trusted.
    return !notes.isEmpty() && output.login.prepareDirectory() ? notes : QStringList();
}

core::Result<void> notePart(const TokenStore &login, const QString &path)
{
    if (auto ready = login.prepareDirectory(); !ready)
        return ready;
    return core::writePrivateFile(
        QDir(login.directory()).filePath(QFileInfo(path).fileName() + partNoteSuffix),
        path.toUtf8());
}

/// Finds parts through their notes, and also next to the output file, because the notes are deleted
/// when the user's session ends.
core::Result<QStringList> pathsOfParts(const OutputTarget &output, const QString &pattern)
{
    QStringList paths = pathsMatching(folderOfParts(output), pattern);
    for (const QString &note : notesOfParts(output, pattern)) {
        const auto text = core::readPrivateFile(note);
        if (!text)
            return core::failure(text);
        if (const QString path = QString::fromUtf8(viewOf(*text)); QFile::exists(path))
            paths.append(path);
    }
    paths.removeDuplicates();
    return paths;
}

/// Returns whether this user owns the part, since another user could plant values in a shared
/// folder. Some file systems map owners, so we compare with the owner of a newly created file.
bool isOwnPart(const QFileInfo &part)
{
    QTemporaryFile fresh(part.dir().filePath(u".sbctl"_s));
    return !part.isSymLink() && fresh.open() &&
           QFileInfo(fresh.fileName()).ownerId() == part.ownerId();
}

core::Result<void> addPart(SavedParts &parts, const QString &path)
{
    const auto unusable = [&] {
        return core::failure(
            core::ErrorCode::InvalidValue,
            u"%1 does not match what sbctl saved. Nothing was revealed. Request the values again."_s
                .arg(path));
    };
    const auto content = core::readPrivateFile(path);
    if (!content)
        return core::failure(content);
    const auto document = codec::JsonDocument::parseObject(viewOf(*content));
    if (!document || !isOwnPart(QFileInfo(path)))
        return unusable();
    for (const auto &[key, text] : document->root().members()) {
        if (!text.isString()) {
            parts.missing.append(key);
            continue;
        }
        auto value = core::bytesFromBase64(text.utf8());
        if (!value)
            return unusable();
        if (!std::ranges::contains(parts.values, key, &client::RevealedValue::keyName))
            parts.values.push_back({.keyName = key, .value = std::move(*value)});
    }
    return {};
}

} // namespace

core::Result<SavedParts> readParts(const OutputTarget &output)
{
    // A part's name can contain two IDs. Match only the last, which is the read's, so that values
    // from two reads are never mixed.
    const auto paths = pathsOfParts(output, u"*.%1.????????.part"_s.arg(output.readId));
    if (!paths)
        return core::failure(paths);
    SavedParts parts{.paths = *paths};
    for (const QString &path : parts.paths) {
        if (const auto added = addPart(parts, path); !added)
            return core::failure(added);
    }
    parts.missing.removeDuplicates();
    for (const client::RevealedValue &value : parts.values)
        parts.missing.removeAll(value.keyName);
    return parts;
}

core::Result<QString> savePart(const OutputTarget &output,
                               const std::vector<client::RevealedValue> &values,
                               const QStringList &missing)
{
    codec::JsonWriter json;
    json.beginObject();
    for (const client::RevealedValue &value : values)
        json.base64(value.keyName, viewOf(value.value));
    for (const QString &key : missing)
        json.key(key).null();
    json.endObject();
    QByteArray text = json.take();
    // The part's name starts with the output file's, so that .gitignore patterns such as `.env*`
    // match it. That prefix is truncated, because names are limited to 255 bytes. The random suffix
    // keeps runs from overwriting each other's parts.
    const QString ids =
        output.namedId == output.readId ? output.readId : output.namedId + u'.' + output.readId;
    QString path =
        QDir(folderOfParts(output))
            .filePath(u"%1.%2.%3.part"_s.arg(QFileInfo(output.file).fileName().left(48), ids,
                                             QUuid::createUuid().toString(QUuid::Id128).left(8)));
    const auto written = core::writePrivateFile(path, text);
    core::wipe(text);
    if (!written)
        return core::failure(written);
    if (const auto noted = notePart(output.login, path); !noted)
        printError(terminalSafe(
            u"sbctl will only find the partial file if --out points to the same folder. "_s +
            noted.error().message));
    return path;
}

void removeParts(const OutputTarget &output)
{
    const QString pattern = u"*.%1.*.part"_s.arg(output.namedId);
    const auto paths = pathsOfParts(output, pattern);
    if (!paths)
        return printError(
            terminalSafe(u"A partial file containing secrets may have been left behind. "_s +
                         paths.error().message));
    // Ignore errors. A leftover note contains no secrets and has no effect without its part.
    for (const QString &note : notesOfParts(output, pattern))
        QFile::remove(note);
    for (const QString &path : *paths) {
        if (!QFile::remove(path))
            printError(terminalSafe(u"%1 contains secrets and could not be deleted."_s.arg(path)));
    }
}

} // namespace sb::cli
