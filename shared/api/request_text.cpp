#include "shared/api/request_text.h"

#include "shared/api/access_result.h"
#include "shared/api/grant_end.h"
#include "shared/api/later_text.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/request_warning.h"

#include <QRegularExpression>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

QString withTimesAs(const QString &text, QString (*timeText)(core::Timestamp))
{
    static const QRegularExpression placeholder(uR"(\{\{|\{time:([^{}]*)\})"_s);
    QString filled;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &match : placeholder.globalMatch(text)) {
        filled += text.sliced(copied, match.capturedStart() - copied);
        copied = match.capturedEnd();
        if (const auto time = core::timestampFromText(match.captured(1)))
            filled += timeText(*time);
        else
            filled += match.captured() == "{{"_L1 ? u"{"_s : match.captured();
    }
    return filled + text.sliced(copied);
}

} // namespace

QString withLocalTimes(const QString &text)
{
    return withTimesAs(text, laterText);
}

QString withGrantEnds(const QString &text)
{
    return withTimesAs(text, grantEndText);
}

QStringList warningLines(const AccessRequest &request)
{
    QStringList lines;
    for (const QString &text : request.warningTexts)
        lines.append(withLocalTimes(text));
    for (const QString &code : request.warnings.mid(lines.size()))
        lines.append(model::warningText(code, request.quorum.value_or(Quorum()).warning));
    return lines;
}

QString historyText(const AccessRequest &request,
                    const std::function<QString(core::Timestamp)> &ago)
{
    if (!request.history)
        return {};
    const RequestHistory &history = *request.history;
    QStringList sentences;
    if (history.isFirstForProject)
        sentences.append(
            u"This is %1's first request in this project."_s.arg(request.requesterName));
    if (history.lastChangeAt)
        sentences.append(u"Secret last updated through Secret Broker %1 by %2."_s.arg(
            ago(*history.lastChangeAt), history.lastChangeBy));
    return sentences.join(u' ');
}

QString requestUrl(const QString &pagesUrl, const QUuid &id)
{
    return pagesUrl.isEmpty() ? QString() : pagesUrl + u"/requests/"_s + core::toText(id);
}

QString secretUrl(const QString &pagesUrl, const QUuid &id)
{
    return pagesUrl.isEmpty() ? QString() : pagesUrl + u"/secrets/"_s + core::toText(id);
}

} // namespace sb::api
