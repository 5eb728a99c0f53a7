#include "cli/core/access_notice.h"

#include "cli/core/effect_notice.h"
#include "cli/core/value_text.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/access_result.h"

#include <algorithm>

#include <QJsonArray>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Prints the access warnings that aren't in `shown`. Returns all of them, including those in
/// `shown`.
QStringList warnOfAccess(const QJsonValue &access, const QStringList &shown = {})
{
    const QStringList warnings = access[u"warnings"].toVariant().toStringList();
    for (const QString &warning : warnings) {
        if (!shown.contains(warning))
            printError(terminalSafe(u"Warning: "_s + warning));
    }
    return warnings;
}

} // namespace

QString printAccessResult(const Session &session, const QJsonObject &response,
                          const QStringList &shown)
{
    const QJsonValue access = response.value(u"access");
    const QString text = u"%1 %2"_s
                             .arg(api::withGrantEnds(access[u"text"].toString()),
                                  access[u"workflow_text"].toString())
                             .trimmed();
    const bool hasWarnings = !warnOfAccess(access, shown).isEmpty();
    if ((hasWarnings || access[u"is_emergency_role"].toBool()) &&
        (session.form() == OutputForm::Json || !terminalWidth()))
        printError(terminalSafe(text));
    return text;
}

QString sendChange(Session &session, client::ApiCall call, const QString &message)
{
    call.headers.emplace_back("Prefer", "return=representation");
    const auto response = session.exchange(std::move(call));
    if (!response.document)
        return message;
    return u"%1 %2"_s
        .arg(message, printAccessResult(session, response.document->root().toQJson().toObject()))
        .trimmed();
}

QStringList confirmGrant(Session &session, const Invocation &given, const QString &path,
                         QJsonObject &grant)
{
    if (given.has(confirmOption))
        return {};
    // This loops at most twice, because the server only suggests a scope for a grant that has none.
    for (;;) {
        const api::DryRun dryRun = tryChange(session, "POST"_ba, path, grant);
        const QJsonValue access = dryRun.responses.empty()
                                      ? QJsonValue()
                                      : dryRun.responses.front().body.value(u"access");
        const QStringList warnings = warnOfAccess(access);
        Concern concern = warnings.isEmpty() ? Concern::None : Concern::Routine;
        if (access[u"is_beyond_folder"].toBool() && grant.value(u"scope").toObject().isEmpty())
            concern = Concern::LikelyMistake;
        const QJsonObject probableScope = access[u"probable_scope"].toObject();
        const QString scope =
            ReadableText(session, ReadableText::Layout::Fields).of(u"scope"_s, probableScope);
        if (probableScope.isEmpty() || !asksAbout(given, std::max(concern, Concern::Routine)) ||
            !askYesNo(
                terminalSafe(
                    u"Limit this to the scope %1 instead of applying it everywhere?"_s.arg(scope)),
                Usual::Yes))
            return warnings + confirmDryRun(given, dryRun, concern);
        grant.insert(u"scope"_s, probableScope);
    }
}

} // namespace sb::cli
