#include "server/platform/http/target.h"

#include "shared/codec/file_text.h"

#include <optional>

#include <QByteArrayList>
#include <QRegularExpression>

namespace sb::http {

using namespace Qt::StringLiterals;
using core::Result;

namespace {

/// Percent-decodes `text`. Returns std::nullopt for invalid escapes, invalid UTF-8 and control
/// characters. If `hadControls` is given, control characters are replaced with spaces instead.
std::optional<QString> decoded(const QByteArray &text, bool *hadControls = nullptr)
{
    static const QRegularExpression badEscape(u"%(?![0-9A-Fa-f]{2})"_s);
    static const QRegularExpression control(u"[\\x00-\\x1f\\x7f]"_s);
    const QByteArray bytes = QByteArray::fromPercentEncoding(text);
    if (QString::fromLatin1(text).contains(badEscape) || !bytes.isValidUtf8())
        return std::nullopt;
    QString made = codec::textFromUtf8(bytes.toStdString());
    if (made.contains(control)) {
        if (!hadControls)
            return std::nullopt;
        *hadControls = true;
        made.replace(control, u" "_s);
    }
    return made;
}

core::Failure malformedTarget()
{
    return core::failure(core::ErrorCode::BadRequest, u"The request target is not valid."_s);
}

} // namespace

Result<Target> parseTarget(const QByteArray &originForm)
{
    const qsizetype mark = originForm.indexOf('?');
    Target target{.path = mark < 0 ? originForm : originForm.first(mark)};
    while (target.path.contains("//"))
        target.path.replace("//", "/");
    target.hadDoubleSlashes = target.path.size() != (mark < 0 ? originForm.size() : mark);
    target.rawQuery = mark < 0 ? QByteArray() : originForm.mid(mark);
    for (const QByteArray &part : target.path.mid(1).split('/')) {
        auto segment = decoded(part);
        if (!segment)
            return malformedTarget();
        target.segments.push_back(std::move(*segment));
    }
    if (mark < 0)
        return target;
    for (const QByteArray &part : originForm.mid(mark + 1).replace('+', ' ').split('&')) {
        if (part.isEmpty())
            continue;
        const qsizetype equals = part.indexOf('=');
        auto name = decoded(equals < 0 ? part : part.first(equals));
        auto value = decoded(equals < 0 ? QByteArray() : part.mid(equals + 1), &target.hadControls);
        if (!name || !value)
            return malformedTarget();
        target.query.emplace_back(std::move(*name), std::move(*value));
    }
    return target;
}

} // namespace sb::http
