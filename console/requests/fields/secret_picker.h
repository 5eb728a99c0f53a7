// Field for a secret's path, which suggests known secrets that match the typed words. The owner
// fetches the matches, because the server may know many thousands of secrets.
#pragma once

#include "console/texts/scope_text.h"
#include "shared/api/discovered_secret.h"

#include <vector>

#include <QLineEdit>
#include <QTimer>

class QAction;
class QCompleter;
class QStandardItemModel;

namespace sb::console {

class SecretPicker final : public QLineEdit
{
    Q_OBJECT

public:
    /// The maximum number of suggestions that the owner should fetch.
    static constexpr int maxSuggested = 50;

    explicit SecretPicker(QWidget *parent = nullptr);
    ~SecretPicker() override;

    /// Shows the secrets that match the latest `searchWanted`, using `projectName` for their
    /// projects. With `mayChoose`, a secret is chosen immediately if it's the only one with the
    /// typed path.
    void suggest(std::vector<api::DiscoveredSecret> secrets, const NameOf &projectName,
                 bool mayChoose = true);
    /// Hides the browse button and prompts for a full path, for users who may not list secrets.
    void offerNoList();

    /// False if any part of the path has come from a suggestion, a request or a draft.
    [[nodiscard]] bool isTyped() const { return text() == m_typed; }

    /// Stops treating the path as typed. Call it when the same text has come to mean another
    /// secret.
    void forgetTyped() { m_typed.clear(); }

Q_SIGNALS:
    /// The user has typed `words`, or wants to see all secrets.
    void searchWanted(const QString &words);
    /// The user has chosen a known secret, or has typed its whole path.
    void secretChosen(const sb::api::DiscoveredSecret &secret);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void choose(std::size_t row);
    void search();

    std::vector<api::DiscoveredSecret> m_secrets;
    QAction *m_browse;
    QStandardItemModel *m_texts;
    QCompleter *m_completer;
    /// Delays the search until the user stops typing.
    QTimer m_typing;
    /// The most recent text that the user typed entirely themselves.
    QString m_typed;
    QString m_beforeEdit;
    /// The user opened the list explicitly, so it's shown even without search text.
    bool m_isBrowsing = false;
};

} // namespace sb::console
