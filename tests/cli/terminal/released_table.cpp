#include "tests/cli/terminal/released_table.h"

#include <algorithm>

#include <QJsonDocument>
#include <QJsonObject>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

QString releasedText(const QJsonValue &value)
{
    if (value.isString())
        return value.toString();
    if (value.isBool())
        return value.toBool() ? u"yes"_s : u"no"_s;
    if (value.isDouble())
        return QString::number(value.toInteger());
    if (value.isArray()) {
        QStringList texts;
        for (const QJsonValue &element : value.toArray())
            texts.append(releasedText(element));
        return texts.join(u", "_s);
    }
    return value.toObject().isEmpty()
               ? QString()
               : QString::fromUtf8(QJsonDocument(value.toObject()).toJson(QJsonDocument::Compact));
}

QString releasedCell(const QJsonValue &object, const QString &member)
{
    QJsonValue value = object;
    for (const QString &name : member.split(u'/'))
        value = value.toObject().value(name);
    QString safe;
    for (const QChar character : releasedText(value)) {
        const auto category = character.category();
        const bool isHarmful =
            category == QChar::Other_Control || category == QChar::Other_Format ||
            category == QChar::Separator_Line || category == QChar::Separator_Paragraph;
        safe += isHarmful ? u"\\u%1"_s.arg(uint(character.unicode()), 4, 16, QLatin1Char('0'))
                          : QString(character);
    }
    return safe;
}

qsizetype releasedWidth(const QString &text)
{
    return std::count_if(text.begin(), text.end(), [](QChar c) {
        return !c.isLowSurrogate() && c.category() != QChar::Mark_NonSpacing;
    });
}

} // namespace

QJsonArray rowsOf(const QJsonValue &response)
{
    return response.isArray() ? response.toArray() : response[u"items"].toArray();
}

QByteArray releasedForm(const ReleasedTable &table, const QJsonValue &response)
{
    std::vector<QStringList> rows(1);
    for (const auto &[heading, member] : table.columns)
        rows[0].append(heading);
    for (const QJsonValue &object : rowsOf(response)) {
        QStringList &row = rows.emplace_back();
        for (const auto &[heading, member] : table.columns)
            row.append(releasedCell(object, member));
    }
    QString text;
    for (const QStringList &row : rows) {
        for (qsizetype at = 0; at < row.size(); ++at) {
            qsizetype width = 0;
            for (const QStringList &other : rows)
                width = std::max(width, releasedWidth(other[at]));
            const bool isLast = at + 1 == row.size();
            text += row[at] + QString(isLast ? 0 : width - releasedWidth(row[at]) + 2, u' ');
        }
        text += u'\n';
    }
    return text.toUtf8();
}

} // namespace sb::test
