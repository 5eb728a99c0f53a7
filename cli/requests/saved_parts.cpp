#include "cli/requests/saved_parts.h"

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

QStringList pathsOfParts(const QString &file, const QString &requestId)
{
    const QDir folder = QFileInfo(file).dir();
    QStringList paths =
        folder.entryList({u"*.%1.*.part"_s.arg(requestId)}, QDir::Files | QDir::Hidden);
    for (QString &path : paths)
        path = folder.filePath(path);
    return paths;
}

/// In a shared folder, another user could slip values in. Some file systems map owners, so a new
/// file shows who this user is there.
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
            u"%1 is not as your sbctl has saved it. Nothing was revealed. Request the values again."_s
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
        if (std::ranges::count(parts.values, key, &client::RevealedValue::keyName) == 0)
            parts.values.push_back({.keyName = key, .value = std::move(*value)});
    }
    return {};
}

} // namespace

core::Result<SavedParts> readParts(const QString &file, const QString &requestId)
{
    SavedParts parts{.paths = pathsOfParts(file, requestId)};
    for (const QString &path : parts.paths) {
        if (const auto added = addPart(parts, path); !added)
            return core::failure(added);
    }
    parts.missing.removeDuplicates();
    for (const client::RevealedValue &value : parts.values)
        parts.missing.removeAll(value.keyName);
    return parts;
}

core::Result<QString> savePart(const QString &file, const QString &requestId,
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
    // The file's name comes first, for patterns such as `.env*` in .gitignore. It is cut, because a
    // name has at most 255 bytes. With the random end, no run replaces the part of another.
    const QFileInfo whole(file);
    QString path = whole.dir().filePath(u"%1.%2.%3.part"_s.arg(
        whole.fileName().left(60), requestId, QUuid::createUuid().toString(QUuid::Id128).left(8)));
    const auto written = core::writePrivateFile(path, text);
    core::wipe(text);
    if (!written)
        return core::failure(written);
    return path;
}

void removeParts(const QString &file, const QString &requestId)
{
    for (const QString &path : pathsOfParts(file, requestId)) {
        if (!QFile::remove(path))
            printError(harmless(u"%1 holds secrets, and cannot be deleted."_s.arg(path)));
    }
}

} // namespace sb::cli
