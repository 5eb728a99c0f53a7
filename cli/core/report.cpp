#include "cli/core/report.h"

#include "cli/core/object_columns.h"
#include "cli/terminal/terminal_text.h"
#include "shared/codec/json_writer.h"
#include "shared/core/private_file.h"

#include <algorithm>

#include <QJsonDocument>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;

int reportCreation(Session &session, const QString &sentence, const QJsonValue &object,
                   const std::vector<Column> &columns)
{
    if (session.form() == OutputForm::Json || !terminalWidth())
        return session.showObject(object, columns);
    print(terminalSafe(sentence));
    return exit_codes::done;
}

int reportChange(const Session &session, const QString &sentence, const QString &id,
                 const QString &result, const QString &pipedText)
{
    if (session.form() == OutputForm::Table) {
        const QString &inPipe = pipedText.isEmpty() ? result : pipedText;
        print(terminalSafe(terminalWidth() ? sentence : inPipe));
        return exit_codes::done;
    }
    QJsonObject object{{u"result"_s, result}};
    if (!id.isEmpty())
        object.insert(u"id"_s, id);
    (void)writeOutput(QJsonDocument(object).toJson());
    return exit_codes::done;
}

void reportToken(const Session &session, const codec::JsonNode &made,
                 std::initializer_list<QLatin1StringView> members, const QString &file,
                 const QString &advice)
{
    const auto token = made.member(u"token");
    codec::JsonWriter json;
    json.beginObject();
    qsizetype width = u"token"_s.size();
    for (const QLatin1StringView member : members) {
        const auto value = made.member(QString(member));
        if (!token || !value)
            stop(u"The server's response does not contain the token."_s, exit_codes::unavailable);
        json.field(QString(member), value->toText());
        width = std::max(width, headingOf(member).size());
    }
    const core::SecretBytes secret = token->toSecret();
    if (file.isEmpty())
        printOnceOnly();
    else
        orStop(core::writePrivateFile(file, viewOf(secret)), exit_codes::refused);
    if (session.form() == OutputForm::Json) {
        if (file.isEmpty())
            json.key(u"token").utf8(viewOf(secret));
        print(QString::fromUtf8(json.endObject().take()));
        return;
    }
    const auto line = [&](const QString &title, const codec::JsonNode &value) {
        print(title.leftJustified(width + 2) + terminalSafe(value.toText()));
    };
    for (const QLatin1StringView member : members)
        line(headingOf(member), *made.member(QString(member)));
    if (file.isEmpty()) {
        line(u"token"_s, *token);
        printError(advice);
    }
}

} // namespace sb::cli
