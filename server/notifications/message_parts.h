// Building blocks shared by all kinds of emails and chat messages.
#pragma once

#include "shared/core/timestamp.h"

#include <optional>
#include <vector>

#include <QByteArray>
#include <QJsonArray>
#include <QJsonObject>
#include <QString>

namespace sb::notify {

struct Line
{
    QString title = {};
    QString value = {};
};

/// Leaves out the lines without a value.
[[nodiscard]] std::vector<Line> withValues(std::vector<Line> lines);
[[nodiscard]] QString plainLines(const std::vector<Line> &lines);
/// Formats the time in UTC, because readers can be in any time zone.
[[nodiscard]] QString utcText(const std::optional<core::Timestamp> &time);

/// Returns an HTML document that loads no external resources. `body` is HTML.
[[nodiscard]] QString htmlMail(const QString &headline, bool isProduction, const QString &body);
/// Renders the lines as a table. The styles are inline, because mail clients drop style sheets.
[[nodiscard]] QString htmlTable(const std::vector<Line> &lines, const QString &styleOfValues);
/// Renders a link as a button. `link.title` is the label and `link.value` is the URL.
[[nodiscard]] QString htmlButton(const Line &link);
/// Returns the HTML for one list entry. `link` may be empty.
[[nodiscard]] QString htmlEntry(const QString &title, const QString &details, const QString &link);

[[nodiscard]] QString escapedForSlack(QString text);
/// Formats the name as inline code, in which Slack and Mattermost don't interpret markup, emoji or
/// mentions. Slack can't escape a backtick, so a lookalike character replaces it.
[[nodiscard]] QString asCode(QString name);

/// Returns a TextRun, which unlike a TextBlock or a FactSet doesn't render Markdown. It would still
/// expand `{{DATE(…)}}`, so double braces are broken up.
[[nodiscard]] QJsonObject textRun(QString text, bool isBold);
[[nodiscard]] QJsonObject textBlock(const QJsonArray &runs);
[[nodiscard]] QJsonObject openUrlAction(const QString &title, const QString &link);
/// Returns a message with one Adaptive Card.
[[nodiscard]] QByteArray teamsCard(const QJsonArray &blocks, const QJsonArray &actions = {});

} // namespace sb::notify
