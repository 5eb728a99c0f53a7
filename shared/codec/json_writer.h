// Writes compact JSON. The buffer is wiped, because responses can contain secret values.
#pragma once

#include "shared/core/timestamp.h"

#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>

#include <QByteArray>
#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::codec {

/// Timestamps with nine fraction digits (T9), without trailing zeros (Tn) or in whole seconds (Ts).
enum class TimeFormat { T9, Tn, Ts };

class JsonWriter
{
public:
    JsonWriter();
    JsonWriter(const JsonWriter &) = delete;
    JsonWriter &operator=(const JsonWriter &) = delete;
    ~JsonWriter();

    JsonWriter &beginObject();
    JsonWriter &endObject();
    JsonWriter &beginArray();
    JsonWriter &endArray();
    JsonWriter &key(QStringView name);
    JsonWriter &key(QLatin1StringView name);

    JsonWriter &text(QStringView value);
    /// `utf8` must be valid UTF-8.
    JsonWriter &utf8(QByteArrayView utf8);
    JsonWriter &integer(std::int64_t value);
    JsonWriter &number(double value);
    JsonWriter &boolean(bool value);
    JsonWriter &time(core::Timestamp value, TimeFormat format);
    JsonWriter &null();
    JsonWriter &json(const QJsonValue &value);
    /// Already serialised, trusted JSON.
    JsonWriter &raw(QByteArrayView json);

    // These write a name and its value. `…IfPresent` writes nothing if the value is absent or
    // empty.
    JsonWriter &field(QStringView name, QStringView value);

    JsonWriter &field(QStringView name, const QString &value)
    {
        return field(name, QStringView(value));
    }

    JsonWriter &field(QStringView name, const QUuid &value);
    JsonWriter &field(QStringView name, std::int64_t value);

    JsonWriter &field(QStringView name, int value)
    {
        return field(name, static_cast<std::int64_t>(value));
    }

    /// This overload accepts only bool. Otherwise, a string literal would be converted to bool
    /// instead of QStringView.
    JsonWriter &field(QStringView name, std::same_as<bool> auto value)
    {
        return key(name).boolean(value);
    }

    JsonWriter &field(QStringView name, core::Timestamp value, TimeFormat format);
    JsonWriter &field(QStringView name, const QStringList &value);
    JsonWriter &field(QStringView name, const QJsonObject &value);
    JsonWriter &base64(QStringView name, QByteArrayView bytes);
    JsonWriter &fieldIfPresent(QStringView name, const QString &value);
    JsonWriter &fieldIfPresent(QStringView name, const std::optional<QUuid> &value);
    JsonWriter &fieldIfPresent(QStringView name, const std::optional<core::Timestamp> &value,
                               TimeFormat format);

    /// Returns the text and empties the writer.
    [[nodiscard]] QByteArray take();

private:
    struct Sink;
    std::unique_ptr<Sink> m_sink;
};

} // namespace sb::codec
