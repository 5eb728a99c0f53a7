// A shop with secrets in staging and production, for tests and screenshots of sets.
#pragma once

#include "tests/console/support/played_vault.h"

#include <QPushButton>

namespace sb::test {

class SampleShop
{
public:
    /// The folders `shop/staging/` and `shop/prod/` belong to the environments of that name. The
    /// approvers `approver`, `carla` and `sam` can also approve in an emergency.
    explicit SampleShop(BrokerFixture &broker);

    /// Creates secrets with the key `PASSWORD`, and returns their paths: `PREFIX0`, `PREFIX1`, …
    QStringList addSecrets(const QString &prefix, int count);
    /// Requests a change of `PASSWORD`. `members` are added to the body.
    QString submit(const QString &ref, const QString &value, QJsonObject members = {});
    /// Returns the IDs. `values` has those that should not be ordinary, by index.
    QStringList submitSet(const QStringList &refs, const QMap<int, QString> &values = {});
    void comment(const QString &id, const QString &who, const QString &text);
    [[nodiscard]] int votesOn(const QString &id) const;

    PlayedVault vault;

private:
    BrokerFixture &m_broker;
};

/// Waits until the button is visible and enabled and, unless `text` is empty, has that text.
QPushButton *awaitOffer(QWidget *parent, const QString &name, const QString &text = {});
/// Returns the texts of all visible labels and text blocks, one in each line.
[[nodiscard]] QString visibleTextOf(const QWidget *parent);
/// Waits until `visibleTextOf` contains the text, and fails the test otherwise.
void expectText(const QWidget *parent, const QString &text);
/// Saves a screenshot of the widget's window in the folder `SB_TEST_PICTURES`, if that is set.
void savePicture(QWidget *part, const QString &name);

} // namespace sb::test
