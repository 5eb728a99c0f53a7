// What a closed form of a request keeps. It has no values.
#pragma once

#include "console/requests/submit/place_fields.h"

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
    /// These four are as in KeyValueEditor.
    QStringList keys = {};
    QJsonObject generated = {};
    QStringList removed = {};
    QJsonObject asked = {};
    bool isWholeValue = false;
    /// These two are as typed.
    QString notBefore = {};
    QString due = {};
    bool isTogether = false;

    [[nodiscard]] QByteArray toBytes() const;
    /// Also reads the drafts of other versions.
    [[nodiscard]] static std::optional<SavedDraft> fromBytes(const QByteArray &bytes);
};

} // namespace sb::console
