#include "shared/lock/lock_yaml.h"

#include "shared/codec/yaml_reader.h"

#include <QFile>

namespace sb::lock {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

constexpr qint64 maxLockBytes = 256 * 1024;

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
    // Read literally, because with YAML merges, a reviewer could see one list of signers while the
    // agent uses another.
    const auto yaml = codec::readYaml(bytes, codec::YamlReading::Literal, 2 * maxLockBytes);
    if (!yaml)
        return failure(yaml);
    if (!yaml->value.isObject())
        return failure(ErrorCode::InvalidValue,
                       u"It must be a single YAML document with “agent”, “people” and “places”."_s);
    return lockFileFrom(yaml->value.toObject());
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
