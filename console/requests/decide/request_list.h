// The requests that one confirmation covers, each with its keys, warnings and comments.
#pragma once

#include "console/requests/view/warning_notes.h"

#include <QCheckBox>
#include <QLabel>

namespace sb::console {

class RequestLine final : public QFrame
{
public:
    /// Information that the list shows once for all lines.
    struct Shared
    {
        bool hasOneReason = false;
        std::vector<ShownWarning> warnings = {};
        qsizetype count = 0;
    };

    RequestLine(const api::AccessRequest &request, bool showsEffect, QWidget *parent);

    [[nodiscard]] QCheckBox &tick() const { return *m_tick; }

    [[nodiscard]] bool hasWarning() const;
    /// Updates the line. Returns true if anything visible has changed.
    bool setRequest(const api::AccessRequest &request, const Shared &shared);
    /// Shows the result in the given label tone. An empty `text` hides it.
    void showResult(const QString &text, const QString &tone);
    /// Marks the line as finished. It can't be voted on anymore, so its warnings are permanently
    /// hidden, unless `affectsSet` says that a vote on another line can get this request written.
    void end(bool hasVote, bool affectsSet);

private:
    /// Shows the request's warnings, and returns their texts.
    QStringList showWarnings(const api::AccessRequest &request, const Shared &shared);

    bool m_showsEffect;
    bool m_hidesWarnings = false;
    QCheckBox *m_tick;
    TextBlock *m_facts;
    /// One label for each warning level, most serious first.
    std::array<QLabel *, 3> m_warnings{};
    TextBlock *m_comments;
    QLabel *m_result;
};

class RequestList final : public QWidget
{
public:
    /// `requests` must not be empty. With `showsEffects`, each request's line describes what one
    /// more approval would do.
    RequestList(const std::vector<api::AccessRequest> &requests, bool showsEffects,
                QWidget *parent);

    [[nodiscard]] RequestLine &line(std::size_t at) const { return *m_lines.at(at); }

    [[nodiscard]] WarningNotes &sharedWarnings() const { return *m_notes; }

    /// True if the line has a warning above `info` that the shared notes don't show.
    [[nodiscard]] bool hasOwnWarning(std::size_t at) const;
    /// Updates the lines from the same requests, in the same order. Returns true if anything
    /// visible has changed.
    bool setRequests(const std::vector<api::AccessRequest> &requests);
    /// Sets the text of the link in the shared warnings' note. An empty string removes the link.
    void setAction(const QString &action);

private:
    std::vector<api::AccessRequest> m_requests;
    RequestLine::Shared m_shared;
    QString m_action;
    WarningNotes *m_notes;
    std::vector<RequestLine *> m_lines;
};

} // namespace sb::console
