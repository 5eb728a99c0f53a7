#include "cli/core/object_output.h"

#include "cli/core/value_text.h"
#include "cli/terminal/table.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr int usualTitleWidth = 18;

QByteArray prettyJson(const QJsonValue &value)
{
    const QJsonDocument document =
        value.isArray() ? QJsonDocument(value.toArray()) : QJsonDocument(value.toObject());
    return document.toJson(QJsonDocument::Indented);
}

std::vector<Column> shownColumns(std::vector<Column> columns, bool isTerminal)
{
    std::erase_if(columns, [&](const Column &column) {
        return isTerminal ? column.shown == Shown::InPipes
                          : column.shown != Shown::Everywhere && column.shown != Shown::InPipes;
    });
    return columns;
}

QJsonValue valueInColumn(const QJsonValue &object, const Column &column)
{
    const QString text = column.replacement ? column.replacement(object) : QString();
    return text.isEmpty() ? memberOf(object, column.member) : QJsonValue(text);
}

/// Returns the column's heading for a terminal. Piped output uses `title` as it is.
QString readableTitle(const Column &column)
{
    const QString &title = column.title;
    // Match the member and not the heading, because an Argo CD application's cluster isn't a store.
    if (column.member.endsWith("cluster_name"_L1))
        return title.isUpper() ? u"STORE"_s : u"store"_s;
    static const QMap<QString, QString> words{
        {u"last"_s, u"last check"_s}, {u"more"_s, u"details"_s},  {u"ref"_s, u"secret"_s},
        {u"seen"_s, u"last check"_s}, {u"trouble"_s, u"error"_s}, {u"votes"_s, u"approvals"_s},
        {u"why"_s, u"problem"_s}};
    const auto word = words.find(title.toLower());
    if (word == words.end())
        return title;
    return title.isUpper() ? word->toUpper() : *word;
}

Cut cutOf(const QString &member)
{
    // Actions are truncated like paths, because the verb comes last, as in
    // `gitops_app_mapping.create`.
    static const QSet<QString> paths{u"action"_s, u"base_url"_s, u"effective_ref"_s,
                                     u"secret_ref"_s, u"secret_ref_prefix"_s};
    static const QSet<QString> details{
        u"comment"_s,       u"description"_s, u"detail"_s,     u"error"_s,    u"health_error"_s,
        u"justification"_s, u"labels"_s,      u"last_error"_s, u"metadata"_s, u"permissions"_s,
        u"scope"_s,         u"selector"_s,    u"targets"_s};
    const QString name = member.section(u'|', -1).section(u'/', -1);
    if (name == "id"_L1 || name == "at"_L1 || name.endsWith("_at"_L1))
        return Cut::Never;
    if (paths.contains(name))
        return Cut::Path;
    return details.contains(name) ? Cut::Detail : Cut::Name;
}

/// Returns whether this member's column can be dropped on a narrow terminal, because others are
/// more informative.
bool isSecondary(const QString &member)
{
    static const QSet<QString> names{u"agent_version"_s, u"attempts"_s, u"granted_at"_s,
                                     u"granted_by"_s,    u"labels"_s,   u"metadata"_s,
                                     u"polls_count"_s,   u"version"_s};
    return names.contains(member);
}

/// Returns whether every object has a unique name. Commands accept these names in place of IDs.
bool haveOwnNames(const QJsonArray &list)
{
    QSet<QString> names;
    for (const QJsonValue &object : list) {
        const QString name = plainText(memberOf(object, u"email|name"_s));
        if (!name.isEmpty())
            names.insert(object[u"project_id"].toString() + u'/' + name);
    }
    return names.size() == list.size();
}

void printForPeople(Session &session, const QJsonArray &list, std::vector<Column> columns,
                    int width)
{
    if (list.isEmpty())
        return print(u"No entries."_s);
    if (haveOwnNames(list))
        std::erase_if(columns, [](const Column &column) { return column.member == "id"_L1; });
    std::erase_if(columns, [&](const Column &column) {
        return column.shown == Shown::AtTerminal &&
               std::all_of(list.begin(), list.end(), [&](const QJsonValue &object) {
                   return plainText(valueInColumn(object, column)).isEmpty();
               });
    });
    ReadableText texts(session, ReadableText::Layout::Table);
    QStringList ids;
    for (const QJsonValue &object : list)
        ids.append(object[u"id"].toString());
    texts.disambiguate(ids);
    std::vector<TableColumn> head;
    head.reserve(columns.size());
    for (const Column &column : columns)
        head.push_back(
            {.title = readableTitle(column),
             .cut = cutOf(column.member),
             .isOptional = column.shown == Shown::AtWideTerminal || isSecondary(column.member),
             // Wrap instead of truncating, because no command shows a single lint finding in full.
             .isWrapped = column.member == "detail"_L1,
             // Never truncate a secret's name in the first column, because people copy it from the
             // list.
             .isKeptWhole = head.empty() && column.member == "secret_name|secret_ref"_L1});
    std::vector<QStringList> rows;
    for (const QJsonValue &object : list) {
        QStringList &row = rows.emplace_back();
        for (const Column &column : columns) {
            const QString text = texts.of(column.member, valueInColumn(object, column));
            row.append(cutOf(column.member) == Cut::Detail ? text.simplified() : text);
        }
    }
    (void)writeOutput(fittedTable(std::move(head), rows, width).toUtf8());
}

/// Wraps `text` and indents its continuation lines, so that none can be mistaken for another field.
QString indented(const QString &text, int column, int width)
{
    constexpr int minRoom = 20;
    QStringList lines;
    for (const QString &line : text.split(u'\n'))
        lines += wrapped(terminalSafe(line), std::max(width - column, minRoom));
    return lines.join(u'\n' + QString(column, u' '));
}

} // namespace

void printList(Session &session, const QJsonValue &list, const std::vector<Column> &columns)
{
    if (session.form() == OutputForm::Json) {
        (void)writeOutput(prettyJson(list));
        return;
    }
    const auto width = terminalWidth();
    const std::vector<Column> shown = shownColumns(columns, width.has_value());
    if (width)
        return printForPeople(session, list.toArray(), shown, *width);
    QStringList head;
    for (const Column &column : shown)
        head.append(column.title);
    std::vector<QStringList> rows;
    for (const QJsonValue &object : list.toArray()) {
        QStringList &row = rows.emplace_back();
        for (const Column &column : shown)
            row.append(plainText(valueInColumn(object, column)));
    }
    (void)writeOutput(tableText(head, rows).toUtf8());
}

void printObject(Session &session, const QJsonValue &object, const std::vector<Column> &columns)
{
    if (session.form() == OutputForm::Json) {
        (void)writeOutput(prettyJson(object));
        return;
    }
    const auto width = terminalWidth();
    const bool isTerminal = width.has_value();
    const std::vector<Column> shown = shownColumns(columns, isTerminal);
    int titleWidth = usualTitleWidth;
    for (const Column &column : shown) {
        if (isTerminal)
            titleWidth = std::max(titleWidth, static_cast<int>(column.title.size()) + 1);
    }
    ReadableText texts(session, ReadableText::Layout::Fields);
    for (const Column &column : shown) {
        const QJsonValue value = valueInColumn(object, column);
        const QString text = isTerminal
                                 ? indented(texts.of(column.member, value), titleWidth + 1, *width)
                                 : terminalSafe(plainText(value));
        if (!text.isEmpty())
            print(u"%1 %2"_s
                      .arg((isTerminal ? readableTitle(column) : column.title) + u':', -titleWidth)
                      .arg(text));
    }
}

} // namespace sb::cli
