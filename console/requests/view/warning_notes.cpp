#include "console/requests/view/warning_notes.h"

#include "console/requests/text/request_words.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/request_text.h"
#include "shared/model/request_warning.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

QString lineOfWarning(const ShownWarning &warning, qsizetype total)
{
    if (warning.secrets.isEmpty())
        return warning.text;
    const QString all = total == 2 ? tr("Both secrets") : tr("All %1 secrets").arg(total);
    return u"%1: %2"_s.arg(
        total > 1 && warning.secrets.size() == total ? all : someSecretsText(warning.secrets),
        warning.text);
}

} // namespace

std::vector<ShownWarning> warningsOf(const api::AccessRequest &request)
{
    std::vector<ShownWarning> warnings;
    const QStringList lines = api::warningLines(request);
    for (qsizetype at = 0; at < lines.size(); ++at) {
        const QString code = request.warnings.value(at);
        const QString level = request.warningLevels.value(at, model::warningLevel(code));
        if (code != "undoes_a_change"_L1)
            warnings.push_back(
                {.tone = code == "deletes_secret"_L1 ? Tone::Bad : toneOfLevel(level),
                 .text = oneLine(lines[at])});
    }
    return warnings;
}

std::vector<ShownWarning> warningsOf(const std::vector<api::AccessRequest> &requests)
{
    std::vector<ShownWarning> all;
    for (const api::AccessRequest &request : requests) {
        for (const ShownWarning &warning : warningsOf(request)) {
            const auto same = std::ranges::find(all, warning.text, &ShownWarning::text);
            (same == all.end() ? all.emplace_back(warning) : *same)
                .secrets.append(request.shownName());
        }
    }
    return all;
}

WarningNotes::WarningNotes(QWidget *parent) : QWidget(parent)
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(spacing::one);
    const QStringList names{u"warnings"_s, u"lesserWarnings"_s, u"delays"_s};
    for (Banner *note : m_notes) {
        note->setObjectName(names.at(column->count()));
        column->addWidget(note);
    }
    connect(m_notes.front(), &Banner::actionTriggered, this, &WarningNotes::actionTriggered);
    hide();
}

void WarningNotes::setWarnings(const std::vector<ShownWarning> &warnings, qsizetype total,
                               const QString &action)
{
    const auto show = [&](Banner &note, Tone tone) {
        QStringList lines;
        for (const ShownWarning &warning : warnings) {
            if (warning.tone == tone)
                lines.append(lineOfWarning(warning, total));
        }
        if (lines.isEmpty())
            note.hide();
        else
            note.showMessage(tone, lines.join(u'\n'),
                             &note == m_notes.front() ? action : QString());
    };
    const bool hasDanger = std::ranges::contains(warnings, Tone::Bad, &ShownWarning::tone);
    show(*m_notes[0], hasDanger ? Tone::Bad : Tone::Warning);
    if (hasDanger)
        show(*m_notes[1], Tone::Warning);
    else
        m_notes[1]->hide();
    show(*m_notes[2], Tone::Info);
    setVisible(!warnings.empty());
}

} // namespace sb::console

#include "moc_warning_notes.cpp"
