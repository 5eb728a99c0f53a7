// The draft that is saved when a request form closes. It never contains values.
#pragma once

#include "console/requests/fields/place_fields.h"

#include <QJsonArray>

namespace sb::console {

struct SavedDraft
{
    bool isPatch = true;
    QString path = {};
    PlaceFields::Texts place = {};
    QJsonArray furtherSecrets = {};
    QString reason = {};
    QStringList keysToRead = {};
    qint64 accessSeconds = 0;
    /// These four have the same format as in KeyValueEditor.
    QStringList keys = {};
    QJsonObject generated = {};
    QStringList removed = {};
    QJsonObject asked = {};
    bool isWholeValue = false;
    /// These two are the raw text that the user typed.
    QString notBefore = {};
    QString due = {};
    bool isTogether = false;

    [[nodiscard]] QByteArray toBytes() const;
    /// Parses a draft, including one saved by another version.
    [[nodiscard]] static std::optional<SavedDraft> fromBytes(const QByteArray &bytes);
};

} // namespace sb::console
