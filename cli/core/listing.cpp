#include "cli/core/listing.h"

#include "cli/terminal/terminal_text.h"
#include "cli/terminal/time_input.h"

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;

std::vector<Option> withPaging(std::vector<Option> options)
{
    options.push_back({u"--limit"_s, u"N"_s, u"Number of rows, 1 to 1000 (default: 100)"_s});
    options.push_back(
        {u"--cursor"_s, u"CURSOR"_s, u"Continue from the cursor printed by the previous page"_s});
    return options;
}

void printHowToContinue(const client::JsonResponse &page)
{
    if (!page.nextCursor.isEmpty())
        printNote(u"More rows are available. Continue with --cursor "_s + page.nextCursor);
}

client::Query pageQuery(const Invocation &given, client::Query filters)
{
    for (const QString &name : {u"limit"_s, u"cursor"_s}) {
        if (given.has(u"--"_s + name))
            filters.emplace_back(name, given.value(u"--"_s + name));
    }
    return filters;
}

client::Query periodQuery(const Invocation &given)
{
    client::Query filters;
    for (const QString &name : {u"since"_s, u"until"_s}) {
        if (given.has(u"--"_s + name))
            filters.emplace_back(name, timeTextOfOption(given.value(u"--"_s + name), Tense::Past));
    }
    return filters;
}

int showPage(Session &session, const client::JsonResponse &page, const std::vector<Column> &columns,
             const std::function<QJsonObject(QJsonObject)> &forPeople)
{
    // The list of secrets is an object with `items` and `total`.
    const bool hasTotal = page.value.isObject();
    const bool isJson = session.form() == OutputForm::Json;
    QJsonValue list = hasTotal ? page.value[u"items"] : page.value;
    if (forPeople && !isJson && terminalWidth()) {
        QJsonArray rows;
        for (const QJsonValue &row : list.toArray())
            rows.append(forPeople(row.toObject()));
        list = rows;
    }
    const int shown =
        hasTotal && isJson ? session.showObject(page.value, {}) : session.showList(list, columns);
    if (hasTotal && !isJson) {
        const QString note = terminalSafe(page.value[u"note"].toString());
        printNote(u"Total: %1"_s.arg(page.value[u"total"].toInteger()) +
                  (note.isEmpty() ? note : QString(u". "_s + note)));
    }
    printHowToContinue(page);
    return shown;
}

} // namespace sb::cli
