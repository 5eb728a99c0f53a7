#include "shared/lock/lock_yaml.h"

#include "shared/codec/file_text.h"

#include <yaml-cpp/yaml.h>

#include <QFile>
#include <QJsonArray>

namespace sb::lock {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

constexpr qint64 maxLockBytes = 256 * 1024;
constexpr int maxLockDepth = 5;

/// Every scalar becomes a text. Aliases could make a small file endless, so each part uses up some
/// of `bytesLeft`. Throws YAML::Exception.
QJsonValue jsonOf(const YAML::Node &node, int depth, qint64 &bytesLeft)
{
    constexpr qint64 punctuationBytes = 4;
    bytesLeft -= punctuationBytes + (node.IsScalar() ? std::ssize(node.Scalar()) : 0);
    if (depth > maxLockDepth || bytesLeft < 0)
        throw YAML::Exception(node.Mark(), "too large or too deeply nested");
    if (node.IsScalar())
        return QString::fromStdString(node.Scalar());
    if (node.IsSequence()) {
        QJsonArray list;
        for (const YAML::Node &entry : node)
            list.append(jsonOf(entry, depth + 1, bytesLeft));
        return list;
    }
    if (!node.IsMap())
        return {};
    QJsonObject object;
    for (const auto &member : node) {
        const QString name = jsonOf(member.first, depth + 1, bytesLeft).toString();
        // A reader would see one list, and the agent would use the other.
        if (object.contains(name))
            throw YAML::Exception(member.first.Mark(), "this name stands twice");
        object.insert(name, jsonOf(member.second, depth + 1, bytesLeft));
    }
    return object;
}

Result<LockFile> lockFileAt(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return failure(ErrorCode::Unavailable, file.errorString() + u'.');
    const QByteArray bytes = file.read(maxLockBytes + 1);
    if (file.error() != QFileDevice::NoError)
        return failure(ErrorCode::Unavailable, file.errorString() + u'.');
    if (bytes.size() > maxLockBytes)
        return failure(ErrorCode::InvalidValue, u"It is larger than 256 KiB."_s);
    const auto text = codec::fileTextFrom(bytes);
    if (!text)
        return failure(text);
    try {
        const std::vector<YAML::Node> documents = YAML::LoadAll(std::string(text->utf8.view()));
        if (documents.size() != 1 || !documents.front().IsMap())
            return failure(ErrorCode::InvalidValue,
                           u"It must be one YAML document with “agent”, “people” and “places”."_s);
        qint64 bytesLeft = 2 * maxLockBytes;
        return lockFileFrom(jsonOf(documents.front(), 0, bytesLeft).toObject());
    } catch (const YAML::Exception &error) {
        return failure(ErrorCode::InvalidValue,
                       u"Line %1: %2."_s.arg(QString::number(error.mark.line + 1),
                                             QString::fromStdString(error.msg)));
    }
}

} // namespace

Result<LockFile> readLockFile(const QString &path)
{
    auto file = lockFileAt(path);
    if (!file)
        return failure(file.error().code,
                       u"The lock file %1 cannot be used. %2"_s.arg(path, file.error().message));
    return file;
}

} // namespace sb::lock
