// The requests that one confirmation covers, each with its keys, warnings and comments.
#pragma once

#include "console/requests/warning_notes.h"

#include <QCheckBox>
#include <QLabel>

namespace sb::console {

class RequestLine final : public QFrame
{
public:
    /// What the list says once for all lines.
    struct Shared
    {
        bool hasOneReason = false;
        std::vector<ShownWarning> warnings = {};
        qsizetype count = 0;
    };

    RequestLine(const api::AccessRequest &request, bool showsEffect, QWidget *parent);

    [[nodiscard]] QCheckBox &tick() const { return *m_tick; }

    [[nodiscard]] bool hasWarning() const;
    /// Returns true if the user now sees something else.
    bool setRequest(const api::AccessRequest &request, const Shared &shared);
    /// `tone` is that of a label. An empty text hides the result.
    void showResult(const QString &text, const QString &tone);
    /// The line no longer gets a vote, so its warnings are hidden for good.
    void end(bool hasVote);

private:
    /// Returns the lines that it shows.
    QStringList showWarnings(const api::AccessRequest &request, const Shared &shared);

    bool m_showsEffect;
    bool m_hasEnded = false;
    QCheckBox *m_tick;
    TextBlock *m_facts;
    /// One for each level, with the most serious first.
    std::array<QLabel *, 3> m_warnings{};
    TextBlock *m_comments;
    QLabel *m_result;
};

class RequestList final : public QWidget
{
public:
    /// `requests` is not empty. With `showsEffects`, a line says what one more approval does.
    RequestList(const std::vector<api::AccessRequest> &requests, bool showsEffects,
                QWidget *parent);

    [[nodiscard]] RequestLine &line(std::size_t at) const { return *m_lines.at(at); }

    [[nodiscard]] WarningNotes &sharedWarnings() const { return *m_notes; }

    /// True if the line has a warning above `info` that the shared notes don't show.
    [[nodiscard]] bool hasOwnWarning(std::size_t at) const;
    /// Takes the same requests in the same order. Returns true if the user now sees something else.
    bool setRequests(const std::vector<api::AccessRequest> &requests);
    /// Sets the link in the note with the shared warnings. Empty removes it.
    void setAction(const QString &action);

private:
    std::vector<api::AccessRequest> m_requests;
    RequestLine::Shared m_shared;
    QString m_action;
    WarningNotes *m_notes;
    std::vector<RequestLine *> m_lines;
};

} // namespace sb::console
